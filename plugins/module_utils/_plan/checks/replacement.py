"""Checks that the replacement can join, is not a machine of this cluster, and has space for the new volumes."""
# Copyright (c) the cloudpods.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import posixpath
import typing as t

from ansible_collections.cloudpods.ha.plugins.module_utils._distributions import K3S, KUBEADM, kubeadm_api, lacks_join_phase
from ansible_collections.cloudpods.ha.plugins.module_utils._format import human
from ansible_collections.cloudpods.ha.plugins.module_utils._models.cluster import Cluster
from ansible_collections.cloudpods.ha.plugins.module_utils._models.etcd import Member
from ansible_collections.cloudpods.ha.plugins.module_utils._models.host import Host
from ansible_collections.cloudpods.ha.plugins.module_utils._models.json import Json
from ansible_collections.cloudpods.ha.plugins.module_utils._models.kubernetes import Node
from ansible_collections.cloudpods.ha.plugins.module_utils._models.plan import ClaimPlan, Request
from ansible_collections.cloudpods.ha.plugins.module_utils._models.refusal import Refusal
from ansible_collections.cloudpods.ha.plugins.module_utils._plan import machines
from ansible_collections.cloudpods.ha.plugins.module_utils._plan.checks import joining, k3s
from ansible_collections.cloudpods.ha.plugins.module_utils._plan.checks.lost import replaces_in_place
from ansible_collections.cloudpods.ha.plugins.module_utils._plan.floating import own_name

Refusals = t.Iterator[Refusal]


def replacement(
    cluster: Cluster,
    host: t.Optional[Host],
    request: Request,
    claims: t.Sequence[ClaimPlan],
    minio: t.Sequence[Json],
    *,
    node_name: str,
    lacking: t.Sequence[str],
    joined: bool,
    ours: t.Optional[t.Tuple[t.Optional[Node], t.Optional[Member]]] = None,
) -> Refusals:
    """Refuse a replacement that can't join, or lacks space for the new volumes.

    `node_name` is the name that its Node will have. `lacking` are survivors' addresses of whose family the replacement has none.
    `ours` are the Node and the member that an interrupted join of ours made of this machine; None when there was no such join.
    """
    if host is None:
        yield Refusal("NO_REPLACEMENT", "The inventory names no replacement, or more than one.", "Add exactly one host to the group 'replacement'.")
        return
    if host.join_running and not (ours is not None and cluster.provider == K3S.name):
        yield Refusal(
            "JOIN_RUNNING",
            f"On the replacement {host.name} a join has been running for minutes ({'k3s' if cluster.provider == K3S.name else 'kubeadm'}).",
            "Wait until it ends, or kill it if it hangs, then run again.",
        )
    if not host.reachable or joined:
        return
    if lacking:
        yield Refusal(
            "REPLACEMENT_NO_ADDRESS",
            f"The survivors' Nodes have addresses like {' and '.join(lacking)}, but the replacement {host.name} has none of that family on an interface that "
            f"they reach ({', '.join(host.addresses) or 'no address'}).",
            "Give it an address in the survivors' network.",
        )
    yield from joining.name(node_name, host.name)
    yield from joining.storage(cluster, claims, node_name)
    yield from _identity_of_replacement(cluster, host, ours, fenced=request.fenced)
    if cluster.provider == KUBEADM.name and request.join_method == "native":
        yield from _kubeadm(cluster.kubernetes_version, request)
        yield from joining.objects(cluster)
        yield from joining.program(cluster)
    yield from k3s.versions(cluster, host) if cluster.provider == K3S.name else _versions(cluster, host)
    yield from _room(cluster, host, request, claims, minio)


def _kubeadm(version: str, request: Request) -> Refusals:
    if not kubeadm_api(version):
        yield Refusal(
            "KUBEADM_UNKNOWN",
            f"It is not known which configuration kubeadm of {version or 'this release'} reads.",
            "Update the collection, or join by hand (replace_master_join_method: manual).",
        )
    # kubeadm would reject such a name only after the member and the Node are gone.
    strange = [phase for phase in request.join_skip_phases if lacks_join_phase(version, phase)]
    if strange:
        yield Refusal(
            "KUBEADM_UNKNOWN",
            f"kubeadm join of {version} has no phase {' and '.join(strange)}, which it is to skip.",
            "Remove it from replace_master_join_skip_phases.",
        )


def _room(cluster: Cluster, host: Host, request: Request, claims: t.Sequence[ClaimPlan], minio: t.Sequence[Json]) -> Refusals:
    """New volumes are created in the folder of the lost ones, unless the operator sets another one."""
    paths = {item.uid: posixpath.dirname(item.path) for item in cluster.claims}
    need: t.Dict[str, int] = {}
    for item in claims:
        # The folder is no longer known for a claim that an earlier run began; it is the folder of the other claims.
        folder = request.storage_path or paths.get(item.uid) or next(iter(paths.values()), "")
        if not folder:
            continue
        need[folder] = need.get(folder, 0) + room_for(item, minio)
    for folder, size in sorted(need.items()):
        free = host.free_bytes.get(folder)
        if size and free is None:
            observed = f"The free space under {folder or 'the folder of the lost volumes'} on {host.name} is unknown."
            yield Refusal("DISK_SPACE", observed, "Set replace_master_storage_path to the folder of the local volumes.")
        elif size and free is not None and size > free:
            observed = f"{host.name} has {human(free)} free under {folder}; the lost volumes need {human(size)}."
            yield Refusal("DISK_SPACE", observed, "Free some space, or mount a larger disk there.")


def _identity_of_replacement(cluster: Cluster, host: Host, ours: t.Optional[t.Tuple[t.Optional[Node], t.Optional[Member]]], *, fenced: bool) -> Refusals:
    """Refuse a machine of this cluster, the lost machine, and one with leftovers, except those of our own join, which the next join removes."""
    own_node, own_member = ours or (None, None)
    remedy = "Use a freshly installed host with its own name and address."
    lost = cluster.lost
    name = own_name(host)
    others = [node for node in cluster.nodes if node.name == name or set(node.addresses) & set(host.addresses)]
    others = [node for node in others if node is not own_node and not (lost and node.name == lost.name and node.uid == lost.uid)]
    for node in others:
        observed = f"The replacement {host.name} has the name or an address of the Node {node.name}."
        yield Refusal("REPLACEMENT_IS_NODE", observed, remedy)
    if lost and (name == lost.name or set(host.addresses) & set(lost.addresses)):
        another = replaces_in_place(cluster, host, lost)
        if another is False:
            yield Refusal(
                "REPLACEMENT_IS_LOST",
                f"The replacement {host.name} is the lost machine itself: both have the machine ID {lost.machine_id}.",
                "Reinstall the machine (which gives it another ID), or use another machine.",
            )
        elif another is None and not fenced:
            yield Refusal(
                "REPLACEMENT_IS_LOST",
                f"The replacement {host.name} has the name or an address of the lost node, and no machine ID distinguishes the two.",
                "Make sure that the replacement was reinstalled, then set replace_master_fenced=true.",
            )
    lost_member = machines.lost_member(cluster)
    for member in cluster.etcd.members:
        named = machines.node_of_member(cluster, member) == name
        if (named or machines.url_hosts(member.peer_urls) & set(host.addresses)) and member not in (lost_member, own_member):
            yield Refusal("REPLACEMENT_IS_MEMBER", f"The replacement {host.name} is the etcd member {member.name or member.id}.", remedy)
    if ours is None and not others and (host.joined or host.etcd_data):
        found = "a kubelet that joined a cluster" if host.joined else "etcd data"
        program = "see REPLACEMENT_NOT_CLEAN in docs/runbook.md," if cluster.provider == K3S.name else "kubeadm reset on that host,"
        yield Refusal(
            "REPLACEMENT_NOT_CLEAN",
            f"The replacement {host.name} already has {found}.",
            f"Reset it first: {program} after making sure that it is the right one.",
        )


def _versions(cluster: Cluster, host: Host) -> Refusals:
    kubelets = {node.kubelet_version for node in cluster.nodes if node.control_plane and cluster.lost and node.name != cluster.lost.name}
    kubeadms = {item.kubeadm_version for item in machines.survivors(cluster) if item.kubeadm_version}
    for program, has, wanted in (("kubelet", host.kubelet_version, kubelets), ("kubeadm", host.kubeadm_version, kubeadms or kubelets)):
        if wanted and {has} != wanted:
            observed = f"{host.name} has {program} {has or 'not installed'}; the survivors have {' and '.join(sorted(wanted))}."
            yield Refusal("VERSION_MISMATCH", observed, "Install exactly the survivors' version.")


def room_for(claim: ClaimPlan, minio: t.Sequence[Json]) -> int:
    """Bytes that the new volume needs at once. Volumes are thin: a healed drive gets its peers' data, a discarded one starts empty."""
    held = [item["drive_bytes"] for item in minio if claim.policy == "heal" and "{namespace}/{name}".format(**item) == claim.group]
    # A tenth more for the drive's own data.
    return max((int(size * 1.1) for size in held if size), default=0)
