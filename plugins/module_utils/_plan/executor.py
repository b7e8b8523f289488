"""Chooses the survivor on which a run acts, and the one whose API server it asks. Pure."""
# Copyright (c) the cloudpods.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import typing as t

from ansible_collections.cloudpods.ha.plugins.module_utils._distributions import KUBEADM, PROVIDERS, host_port, readiness_path
from ansible_collections.cloudpods.ha.plugins.module_utils._format import address
from ansible_collections.cloudpods.ha.plugins.module_utils._models.cluster import Cluster
from ansible_collections.cloudpods.ha.plugins.module_utils._models.host import Host
from ansible_collections.cloudpods.ha.plugins.module_utils._models.json import Json
from ansible_collections.cloudpods.ha.plugins.module_utils._models.plan import Executor
from ansible_collections.cloudpods.ha.plugins.module_utils._plan import floating
from ansible_collections.cloudpods.ha.plugins.module_utils._plan.composition import host_of
from ansible_collections.cloudpods.ha.plugins.module_utils._plan.machines import node_of, survivors


def executor(cluster: Cluster) -> Executor:
    """The executor: a survivor whose own etcd and API server are healthy, preferably the VIP's holder. Empty without one."""
    able = [host for host in survivors(cluster) if host.reachable and host.etcd_health == "ok" and host.api_ready == "ok"]
    # The executor creates the credentials of the join.
    lacks = {host.name for host in able if host.provider == KUBEADM.name and not host.kubeadm_version}
    for host in sorted(able, key=lambda item: (item.name in lacks, item.name not in cluster.vip.holders, item.name)):
        found = node_of(cluster, host)
        if found is not None and found != (cluster.lost.name if cluster.lost else None) and has_etcdctl(host):
            node = next(item for item in cluster.nodes if item.name == found)
            return Executor(host=host.name, name=found, ip=floating.first(node, host))
    return Executor()


def api_source(reports: t.Sequence[Json], lost: str = "") -> Json:
    """The survivor whose API server is used, and how; without one, `error` says what each survivor lacks.

    {host, name, ip, provider, server, kubeconfig, api_path, vip, etcdctl, error}: inventory name, hostname and address of the survivor, the path of its
    kubeconfig, the readiness path of an API server, the VIP its keepalived holds or may get, and whether etcd can be read there, which is preferred.
    The machine that is replaced, named by `lost`, is the last choice: its API server ends with it.
    """
    why = []
    for host in sorted(map(host_of, reports), key=lambda host: (bool(lost) and _is_named(host, lost), not has_etcdctl(host), host.name)):
        if host.role != "survivor":
            continue
        provider = PROVIDERS.get(host.provider)
        if host.api_ready == "ok" and host.kubeconfig and provider is not None:
            return {
                "host": host.name,
                "name": host.node_name or host.hostname,
                "ip": host.node_ip,
                "provider": provider.name,
                "server": f"https://{host_port(host.node_ip, host.api_port)}",
                "kubeconfig": provider.admin_kubeconfig,
                "api_path": readiness_path(host.k3s.version if host.k3s else host.kubelet_version),
                "vip": min(host.keepalived.vips, default="") if host.keepalived else "",
                "etcdctl": has_etcdctl(host),
                "error": "",
            }
        lacks = host.error or (f"its API server is {host.api_ready or 'not running'}" if host.api_ready != "ok" else "it has no admin kubeconfig")
        why.append(f"{host.name}: {lacks}")
    empty = dict.fromkeys(("host", "name", "ip", "provider", "server", "kubeconfig", "api_path", "vip"), "")
    return {**empty, "etcdctl": False, "error": f"no survivor has a ready API server ({'; '.join(why) or 'none is listed'})"}


def _is_named(host: Host, name: str) -> bool:
    return name in (host.name, host.hostname, host.node_name) or address(name) in host.addresses


def has_etcdctl(host: Host) -> bool:
    """Whether etcd can be read on a host: where etcd runs in no pod, etcdctl must be installed."""
    provider = PROVIDERS.get(host.provider)
    return provider is not None and (provider.etcd_in_pod or bool(host.etcdctl))
