"""Refusals that apply to K3s only. Pure. docs/runbook.md has a section for each code."""
# Copyright (c) the cloudpods.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import typing as t

from ansible_collections.cloudpods.ha.plugins.module_utils._distributions import (
    K3S,
    K3S_FINALIZER,
    K3S_MEMBER_ADDRESS,
    K3S_MEMBER_NAME,
    K3S_MEMBER_REMOVED,
    K3S_PROGRAM,
    K3S_TOKEN,
)
from ansible_collections.cloudpods.ha.plugins.module_utils._models.cluster import Cluster
from ansible_collections.cloudpods.ha.plugins.module_utils._models.etcd import Member
from ansible_collections.cloudpods.ha.plugins.module_utils._models.host import Host, K3s
from ansible_collections.cloudpods.ha.plugins.module_utils._models.json import Json
from ansible_collections.cloudpods.ha.plugins.module_utils._models.kubernetes import Node
from ansible_collections.cloudpods.ha.plugins.module_utils._models.refusal import Refusal
from ansible_collections.cloudpods.ha.plugins.module_utils._plan import machines
from ansible_collections.cloudpods.ha.plugins.module_utils._plan.k3s_servers import Servers

Refusals = t.Iterator[Refusal]


def k3s(cluster: Cluster, node: t.Optional[Node], member: t.Optional[Member]) -> Refusals:
    """Yield the refusals that apply to K3s only. `node` and `member` are those of the lost master."""
    if cluster.provider != K3S.name:
        return
    found = _installed(cluster)
    if len({item.ca for item in found.values() if item.ca}) > 1:
        listed = ", ".join(f"{name}: {item.ca[:12]}" for name, item in sorted(found.items()))
        yield Refusal(
            "K3S_CA_MISMATCH",
            f"The survivors do not share one server CA ({listed}).",
            "They belong to different clusters. Find out which survivors belong to the right one.",
        )
    for name, item in sorted(found.items()):
        if item.ca and item.token_ca and item.ca != item.token_ca:
            yield Refusal(
                "K3S_CA_MISMATCH",
                f"The token of {name} names the CA {item.token_ca[:12]}, but its cluster has the CA {item.ca[:12]}.",
                f"The cluster would reject a server that joins with this token. Correct {K3S_TOKEN} on that host first.",
            )
    missing = [key for key in (K3S_MEMBER_NAME, K3S_MEMBER_ADDRESS) if node and not node.annotations.get(key)]
    if node is not None and node.annotations.get(K3S_MEMBER_REMOVED):
        missing = []  # the member was removed on request before, so K3s releases the Node
    if node is not None and missing and K3S_FINALIZER in node.finalizers:
        name = member.name if member else node.name + "-00000000"
        address = next(iter(machines.url_hosts(member.peer_urls)), "") if member else "unknown"
        observed = (
            f"The Node {node.name} {'hangs in deletion' if node.deleting else 'would hang in deletion'}: K3s looks up its etcd member by the annotation "
            f"{' and '.join(missing)}, which is not set, and keeps its finalizer until then."
        )
        yield Refusal(
            "K3S_NODE_HELD",
            observed,
            f"Set the missing annotations: kubectl annotate node {node.name} {K3S_MEMBER_NAME}={name} {K3S_MEMBER_ADDRESS}={address}, then run again.",
        )


def _installed(cluster: Cluster) -> t.Dict[str, K3s]:
    """K3s of each survivor that has it, by the host's name."""
    return {host.name: host.k3s for host in machines.survivors(cluster) if host.k3s is not None}


def other_member(cluster: Cluster, node: t.Optional[Node], member: t.Optional[Member]) -> str:
    """Why K3s will not remove the lost member automatically, as a warning; empty when it will, or when there is no member to remove."""
    if cluster.provider != K3S.name or node is None or member is None:
        return ""
    name, address = node.annotations.get(K3S_MEMBER_NAME), node.annotations.get(K3S_MEMBER_ADDRESS)
    if not name or not address or (name == member.name and address in machines.url_hosts(member.peer_urls)):
        return ""
    return (
        f"K3s will not remove the etcd member by itself: the Node {node.name} names {name} at {address}, the member is {member.name} at "
        f"{', '.join(sorted(machines.url_hosts(member.peer_urls)))}. It is removed by its ID."
    )


def servers(cluster: Cluster, joining: str = "") -> t.Iterator[Json]:
    """Yield the hosts whose K3s is to join at another address from its next start on, with the one that is `joining`: {host, former, url}."""
    found = _servers(cluster, without=joining)
    if joining:
        yield from found.after_join(joining)
    yield from found.corrections()


def unknown_servers(cluster: Cluster) -> t.Iterator[str]:
    """Yield a warning for each server that may start a second cluster some day, where that can't be known."""
    for name, url in _servers(cluster).unknown():
        yield (
            f"K3s of {name} is set up to join at {url}, which is no master here. Unless that is a load balancer, set another server's address there: "
            "docs/runbook.md, 'Where a K3s server joins'."
        )


def _servers(cluster: Cluster, without: str = "") -> Servers:
    lost = cluster.lost
    return Servers(
        hosts=[host for host in cluster.hosts if host.name != without],
        vip=cluster.vip.address,
        lost=(lost.name, lost.hostname_label, *lost.addresses) if lost else (),
    )


def versions(cluster: Cluster, host: Host) -> Refusals:
    """K3s of another release could change etcd's data when it joins (hazard K9). A host without K3s gets the survivor's."""
    found = _installed(cluster)
    releases = {item.version for item in found.values()}
    if len(releases) > 1:
        listed = ", ".join(f"{name}: {item.version}" for name, item in found.items())
        yield Refusal("VERSION_MISMATCH", f"The survivors run different releases of K3s ({listed}).", "Upgrade them to one release first.")
    elif host.k3s and (host.k3s.version not in releases or host.k3s.binary not in {item.binary for item in found.values()}):
        yield Refusal(
            "VERSION_MISMATCH",
            f"{host.name} has K3s {host.k3s.version or 'of an unknown release'}, which is not the program of the survivors ({' and '.join(sorted(releases))}).",
            f"Remove {K3S_PROGRAM} there, so that the survivors' program is copied.",
        )
    architectures = {item.architecture for item in machines.survivors(cluster) if item.k3s and item.architecture}
    if host.architecture and architectures and host.architecture not in architectures:
        yield Refusal(
            "VERSION_MISMATCH",
            f"{host.name} is a {host.architecture} machine, the survivors are {' and '.join(sorted(architectures))}.",
            "Use a machine of the same architecture.",
        )
