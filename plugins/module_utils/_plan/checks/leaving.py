"""Checks that a master that still lives can leave: it is well, enough others are, and nothing depends on it alone."""
# Copyright (c) the cloudpods.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import typing as t

from ansible_collections.cloudpods.ha.plugins.module_utils._errors import Unsafe
from ansible_collections.cloudpods.ha.plugins.module_utils._etcd.pure.quorum import LIVING_VOTERS, healthy
from ansible_collections.cloudpods.ha.plugins.module_utils._format import qualified
from ansible_collections.cloudpods.ha.plugins.module_utils._models.cluster import Cluster
from ansible_collections.cloudpods.ha.plugins.module_utils._models.host import Host
from ansible_collections.cloudpods.ha.plugins.module_utils._models.json import Json
from ansible_collections.cloudpods.ha.plugins.module_utils._models.refusal import Refusal
from ansible_collections.cloudpods.ha.plugins.module_utils._plan import machines
from ansible_collections.cloudpods.ha.plugins.module_utils._plan.checks import etcd, vip
from ansible_collections.cloudpods.ha.plugins.module_utils._plan.floating import own_name
from ansible_collections.cloudpods.ha.plugins.module_utils._plan.situation import Situation
from ansible_collections.cloudpods.ha.plugins.module_utils._vip.election import promotion_priority

Refusals = t.Iterator[Refusal]


def master(host: Host, found: Situation, *, moves: bool) -> Refusals:
    """Refuse a machine that is not well while the cluster still depends on it: on its voter until the replacement is one, on its kubelet while volumes move."""
    faults = []
    if found.member is not None and not found.joined:
        faults = [f"its {what} reports: {said or 'nothing'}" for what, said in (("etcd", host.etcd_health), ("API server", host.api_ready)) if said != "ok"]
    if found.node is not None and not found.node.ready and (moves or not found.joined):
        faults.append(f"the Node {found.node.name} is not Ready")
    if faults:
        yield Refusal(
            "LEAVING_SICK",
            f"{host.name} is to leave while it lives, but it is not well: {'; '.join(item.rstrip('.') for item in faults)}.",
            "Repair it. If that is not possible, power it off and run again: then it is replaced as a lost master.",
        )


def voters(cluster: Cluster, found: Situation) -> Refusals:
    """Refuse an etcd that is not whole, or too small to let a voter go."""
    # A run that was killed may have stopped this member already.
    stopped = found.member if found.joined and found.member is not None and not found.member.healthy else None
    for refusal in etcd.membership(cluster, stopped, found.host_member if found.own_leftover else None):
        yield refusal._replace(observed=refusal.observed.replace(f"{found.lost.name} is not the only loss", "Not every master is well"))
    count = healthy(cluster.etcd.members)
    if not cluster.etcd.error and found.member is not None and count < LIVING_VOTERS:
        yield Refusal(
            "QUORUM_UNSAFE",
            f"etcd has {count} healthy voters, and a master that lives leaves only while {LIVING_VOTERS} stay healthy at every moment.",
            "Join another master first, or repair those that are not healthy.",
        )


def names(cluster: Cluster, host: t.Optional[Host], found: Situation) -> Refusals:
    """Refuse a replacement that has the name or an address of the machine that leaves: both run at the same time."""
    shared = sorted(set(host.addresses) & set(found.lost.addresses) - {cluster.vip.address}) if host else []
    if host and found.node is not None and (own_name(host) == found.lost.name or shared):
        yield Refusal(
            "REPLACEMENT_IS_NODE",
            f"The replacement {host.name} has the name or an address of {found.lost.name}, which runs beside it until it leaves.",
            "Give it a name and an address of its own.",
        )


def virtual_address(cluster: Cluster, leaving: Host, promote: str) -> Refusals:
    """Refuse if the address at which the API is reached can't move to a survivor."""
    yield from vip.virtual_address(cluster)
    if next(vip.endpoint(cluster, None), None) is not None:
        yield Refusal(
            "ENDPOINT_LOST",
            f"The cluster has no VIP, and every kubelet reaches the API at an address or a name of {leaving.name}: all Nodes would be cut off with it.",
            "Let that address or name mean a survivor first, as ENDPOINT_LOST in docs/runbook.md says.",
        )
    try:
        if promote:
            promotion_priority([*machines.survivors(cluster), leaving], promote)
    except Unsafe as exc:
        yield Refusal(exc.code, exc.observed, exc.remedy)


def pods(cluster: Cluster, found: Situation) -> Refusals:
    """Refuse pods that nothing would recreate on another machine."""
    alone = [
        qualified(pod.namespace, pod.name)
        for pod in cluster.pods
        # Before Kubernetes 1.17 a static pod names no owner.
        if not pod.owner and pod.phase == "Running" and not pod.deleting and not pod.name.endswith("-" + found.lost.name)
    ]
    if found.node is not None and alone:
        yield Refusal(
            "LEAVING_PODS",
            f"Nothing recreates these pods of {found.lost.name} on another machine: {', '.join(alone)}.",
            "Delete them, or let a Deployment run them.",
        )


def guests(host: Host, found: Situation) -> Refusals:
    """Refuse a machine with virtual machines: with its pods they would lose Cloudpods' agent and their network."""
    if found.node is not None and host.guests:
        yield Refusal(
            "LEAVING_GUESTS",
            f"{host.guests} virtual machines run on {host.name}, and would lose their network and Cloudpods' agent.",
            "Migrate them to other hosts in Cloudpods, or shut them down.",
        )


def minios(found: t.Sequence[Json]) -> Refusals:
    """Refuse a MinIO that misses a drive already."""
    for item in found:
        group = qualified(item["namespace"], item["name"])
        if item["error"]:
            yield Refusal("MINIO_UNREADABLE", f"The state of the MinIO {group} can't be read: {item['error'].rstrip('.')}.", "All its pods must answer first.")
        elif not item["converged"]:
            yield Refusal(
                "MINIO_UNSAFE",
                f"No drive of the MinIO {group} may move now, since it is not whole: {item['summary'].rstrip('.')}.",
                "Bring its other drives back online, or wait until they have healed, then run again.",
            )
