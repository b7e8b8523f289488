"""The name of the replacement's Node. Pure.

kubeadm and K3s take the host's whole name, Cloudpods' installer cuts it at the first dot. The new Node gets the form that the survivors' Nodes have.
"""
# Copyright (c) the cloudpods.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import dataclasses
import typing as t

from ansible_collections.cloudpods.ha.plugins.module_utils._distributions import K3S
from ansible_collections.cloudpods.ha.plugins.module_utils._models.cluster import Cluster
from ansible_collections.cloudpods.ha.plugins.module_utils._models.host import Host
from ansible_collections.cloudpods.ha.plugins.module_utils._models.plan import Request
from ansible_collections.cloudpods.ha.plugins.module_utils._plan.floating import own_name


def settled(cluster: Cluster, request: Request) -> Cluster:
    """The cluster, in which a replacement has the name that its Node gets."""
    return dataclasses.replace(
        cluster,
        hosts=tuple(
            host._replace(node_name=_name(cluster, host, request)) if host.role == "replacement" and not host.node_name else host for host in cluster.hosts
        ),
    )


def odd(cluster: Cluster, host: t.Optional[Host]) -> t.Iterator[str]:
    """Warn if the new Node's name has another form than the survivors'. `host` is a replacement that has no Node yet."""
    if host is None:
        return
    name, others = own_name(host), _others(cluster, host)
    if all(("." in name) == ("." in other) for other in others):
        return
    yield (
        f"The new Node is named {name}, and the survivors' are {' and '.join(others)}: their names do not have one form, with or without a domain. If {name} "
        f"is not right, change the host name of {host.name} first: a Node keeps its name."
    )


def _name(cluster: Cluster, host: Host, request: Request) -> str:
    whole = host.hostname
    short = whole.partition(".")[0]
    if request.join_method == "ocboot":
        # With ocboot, K3s takes the full host name, and Cloudpods' installer of kubeadm the short one.
        return whole if cluster.provider == K3S.name else short
    if request.node_name:
        return request.node_name
    others = _others(cluster, host)
    # Not the first number of an address.
    is_short = bool(others) and not any("." in name for name in others) and not short.isdigit()
    return short if is_short else whole


def _others(cluster: Cluster, host: Host) -> t.List[str]:
    """The Nodes of the survivors."""
    lost = cluster.lost.name if cluster.lost else ""
    return sorted(node.name for node in cluster.nodes if node.control_plane and node.name != lost and not set(node.addresses) & set(host.addresses))
