"""Describes how roles reach the cluster: the documented fact `discovery_connection`."""
# Copyright (c) the cloudpods.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import re

from ansible_collections.cloudpods.ha.plugins.module_utils._distributions import ETCD_CLIENT_PORT, ETCD_PEER_PORT
from ansible_collections.cloudpods.ha.plugins.module_utils._models.cluster import Cluster
from ansible_collections.cloudpods.ha.plugins.module_utils._models.json import Json
from ansible_collections.cloudpods.ha.plugins.module_utils._plan.machines import LEAVING, url_hosts
from ansible_collections.cloudpods.ha.plugins.module_utils._serialize import to_json

# Most releases of kubeadm set this annotation.
_CRI_SOCKET = "kubeadm.alpha.kubernetes.io/cri-socket"


def connection(cluster: Cluster) -> Json:
    """How roles reach the cluster, as docs/contracts.md lists it."""
    version = re.match(r"v?(\d+)\.(\d+)", cluster.kubernetes_version)
    # API servers report readiness since 1.16.
    old = version is not None and (int(version.group(1)), int(version.group(2))) < (1, 16)
    return {
        "provider": cluster.provider,
        "kubernetes_version": cluster.kubernetes_version,
        "server": cluster.server,
        "vip": cluster.vip.address,
        "endpoint": next(iter(url_hosts(filter(None, [cluster.cluster_info_server]))), ""),
        "api_path": "/healthz" if old else "/readyz",
        "peer_ports": sorted({ETCD_CLIENT_PORT, ETCD_PEER_PORT, *(host.api_port for host in cluster.hosts if host.role == "survivor")}),
        "survivors": [host.name for host in cluster.hosts if host.role == "survivor"],
        "replacements": [host.name for host in cluster.hosts if host.role == "replacement"],
        "machines": [{"host": host.name, "name": host.hostname, "ip": host.node_ip} for host in cluster.hosts if host.role in ("survivor", LEAVING)],
        "hosts": to_json(cluster.hosts),
        "cri_sockets": {node.name: node.annotations[_CRI_SOCKET] for node in cluster.nodes if _CRI_SOCKET in node.annotations},
    }
