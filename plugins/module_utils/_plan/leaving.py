"""Plans the replacement of a master that still lives, so that nothing is lost.

The new master joins first, then the volumes move with their data, then the VIP, and the old master leaves last. While it answers over SSH this is the plan;
once it does not, it is a lost master, whatever was asked for: the cluster's state decides, and the plan says so. Each run makes a new plan, which is the rest
of the work.
"""
# Copyright (c) the cloudpods.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import dataclasses
import typing as t

from ansible_collections.cloudpods.ha.plugins.module_utils._models.cluster import Cluster
from ansible_collections.cloudpods.ha.plugins.module_utils._models.host import Host
from ansible_collections.cloudpods.ha.plugins.module_utils._models.json import Json
from ansible_collections.cloudpods.ha.plugins.module_utils._models.kubernetes import ObjectRef
from ansible_collections.cloudpods.ha.plugins.module_utils._models.plan import ClaimPlan, Move, Plan, Request, Step
from ansible_collections.cloudpods.ha.plugins.module_utils._models.refusal import Refusal
from ansible_collections.cloudpods.ha.plugins.module_utils._plan import consent, machines, moves, node_name, phases, policy, situation, steps, text
from ansible_collections.cloudpods.ha.plugins.module_utils._plan.checks import hosts, k3s, leaving, lost, replacement, vip
from ansible_collections.cloudpods.ha.plugins.module_utils._plan.control_plane import control_plane
from ansible_collections.cloudpods.ha.plugins.module_utils._plan.journal import backup_objects, journal
from ansible_collections.cloudpods.ha.plugins.module_utils._plan.plan import plan, refused
from ansible_collections.cloudpods.ha.plugins.module_utils._plan.services import lost_services
from ansible_collections.cloudpods.ha.plugins.module_utils._plan.situation import Situation


def planned(cluster: Cluster, request: Request, minio: t.Sequence[Json] = ()) -> Plan:
    """Plan the replacement of one master, which lives or is lost. `minio` is the result of `healers.answers`."""
    host = machines.leaver(cluster)
    if host is not None:
        return _plan(cluster, host, request, minio)
    made = plan(cluster, request, minio)
    if cluster.lost is None or made.state == "nothing_to_do" or not (request.leaving or situation.began_to_leave(cluster)):
        return made
    turned = (
        f"{cluster.lost.name} was to leave while it lives, but it does not answer over SSH as a host of the group 'survivors', so this is the plan for a lost "
        "master."
    )
    return dataclasses.replace(made, warnings=(turned, *made.warnings), text=(*made.text[:1], "", *text.fit("  NOTE: " + turned), *made.text[1:]))


def minios(cluster: Cluster, request: Request) -> t.List[Json]:
    """The MinIOs with a drive that moves, as the `deployments` that minio_health_info is asked about."""
    return [{**item, "lost_claims": []} for item in _healers(moves.decided(cluster, request)[0])]


def _healers(moving: t.Sequence[Move]) -> t.List[t.Dict[str, t.Any]]:
    groups = dict.fromkeys(move.group for move in moving if move.heals)
    return [{"namespace": group.partition("/")[0], "name": group.partition("/")[2]} for group in groups]


def _plan(cluster: Cluster, host: Host, request: Request, minio: t.Sequence[Json]) -> Plan:
    whole = node_name.settled(cluster, request)
    # The machine that leaves is not a survivor.
    cluster = dataclasses.replace(whole, hosts=tuple(item for item in whole.hosts if item.name != host.name))
    refusals = [*hosts.reachability(cluster)]
    if not refusals:
        refusals += lost.identity(cluster, request)
    if refusals or cluster.lost is None:
        return refused(Plan(state="refused", lost=cluster.lost, leaving=host.name, refusals=tuple(refusals)), whole)
    found = situation.find(cluster, cluster.lost)
    moving, kept, immovable = moves.decided(cluster, request)
    draft = _draft(cluster, host, found, request, moving, kept)
    refusals = [*_refusals(cluster, host, found, request, draft), *immovable]
    if not situation.unfinished(cluster):
        refusals += leaving.minios(minio)
    todo = tuple(_steps(cluster, host, found, draft))
    state = "refused" if refusals and todo else draft.state if todo else "nothing_to_do"
    made = dataclasses.replace(
        draft,
        state=state,
        before=control_plane(whole),
        steps=todo,
        phases=phases.held(cluster.provider, {step.phase for step in todo}, refused=state == "refused", leaving=True),
        refusals=tuple(refusals) if todo else (),
        warnings=(*_warnings(cluster, found, kept), *(() if todo else (f"{item.code}: {item.observed} {item.remedy}" for item in refusals))),
        backup=tuple(backup_objects(todo)),
    )
    if state == "refused":
        return refused(made, whole)
    acts = tuple(consent.acts(made))
    made = dataclasses.replace(made, acts=acts if todo else (), id=consent.identifier(acts))
    made = dataclasses.replace(made, journal=journal(cluster, found, made, ()))
    return dataclasses.replace(made, text=tuple(text.lines(made, whole)))


def _refusals(cluster: Cluster, host: Host, found: Situation, request: Request, draft: Plan) -> t.Iterator[Refusal]:
    """Every reason not to carry out the plan, in the order of a manual check."""
    yield from leaving.master(host, found, moves=bool(draft.moves))
    yield from leaving.voters(cluster, found)
    yield from k3s.k3s(cluster, found.node, found.member)
    collisions = [*leaving.names(cluster, found.host, found)]
    yield from collisions or replacement.replacement(
        cluster,
        found.host,
        request,
        (),
        (),
        node_name=draft.replacement.name,
        lacking=situation.lacking(cluster, found),
        joined=found.joined,
        ours=(found.host_node, found.host_member) if situation.resuming(cluster, found) else None,
    )
    yield from hosts.clocks(cluster, request, signs=bool(draft.healers))
    yield from leaving.virtual_address(cluster, host, draft.promote)
    for refusal in vip.configuration(cluster, found.host, joined=found.joined):
        yield refusal._replace(observed=refusal.observed.replace("the lost node", f"{host.name}, which leaves"))
    yield from leaving.pods(cluster, found)
    yield from leaving.guests(host, found)
    if not found.executor.host:
        yield Refusal(
            "NO_EXECUTOR", "No survivor has both a healthy etcd member and a ready API server.", "Repair etcd and the API server on one survivor first."
        )


def _draft(cluster: Cluster, host: Host, found: Situation, request: Request, moving: t.Sequence[Move], kept: t.Sequence[ClaimPlan]) -> Plan:
    """The plan's data for the roles, before the checks."""
    member, own = found.member, found.host_member
    successor = situation.replacement(cluster, found)
    promote = situation.promotion(cluster)
    return Plan(
        state="resume" if situation.unfinished(cluster) else "needed",
        provider=cluster.provider,
        lost=found.lost,
        leaving=host.name,
        moves=tuple(moving),
        replacement=successor,
        replacement_ips=situation.addresses(cluster, found),
        executor=found.executor,
        kept_claims=tuple(kept),
        left_alone=tuple(policy.label(item) for item in kept),
        healers=tuple(_healers(moving)),
        member_id=member.id if member else "",
        member_name=member.name if member else "",
        member_urls=member.peer_urls if member else (),
        dead_endpoints=(found.lost.name,) if found.lost.name in (cluster.api_endpoints or {}) else (),
        stale_member_id=own.id if found.own_leftover and own else "",
        # Only a kubelet that runs can end pods. With K3s it ends before the member is removed.
        drain=found.node is not None and found.node.ready and not found.node.deleting,
        vip=cluster.vip.address,
        promote=promote,
        outranks=host.keepalived.priority if promote and host.keepalived else 0,
        join=situation.join_needed(cluster, found),
        join_method=request.join_method,
        files=cluster.kubeadm_files,
        joining=situation.joining(cluster, found),
        joined=found.joined,
        reset=situation.needs_reset(cluster, found),
        k3s_servers=tuple(k3s.servers(cluster, "" if found.joined or found.host is None else found.host.name)),
    )


def _steps(cluster: Cluster, host: Host, found: Situation, made: Plan) -> t.Iterator[Step]:
    """Yield the steps in the order of the phases."""
    acts = [*steps.joining(cluster, made), *_data(found, made), *steps.promotion(cluster, made), *_departure(host, found, made)]
    if acts:
        yield Step(
            "backup",
            f"take an etcd snapshot on {found.executor.host}, verify it, and keep a copy of every object below",
            known_as=("snapshot", found.executor.host),
        )
        yield from acts
    elif situation.unfinished(cluster):
        yield Step("verify", "prove that everything is in place", waits=True, known_as=("prove",))


def _data(found: Situation, made: Plan) -> t.Iterator[Step]:
    if made.moves and found.node is not None:
        yield Step(
            "volume_move",
            "cordon the Node; copy each volume while its pod runs, and what is left once that has stopped",
            (ObjectRef("Node", "", found.node.name, found.node.uid),),
            known_as=("cordon_leaving",),
        )
    yield from moves.steps(made.moves, made.replacement.host)


def _departure(host: Host, found: Situation, made: Plan) -> t.Iterator[Step]:
    node = (ObjectRef("Node", "", found.node.name, found.node.uid),) if found.node is not None else ()
    if made.drain:
        yield Step("node_removal", "evict its other pods, within their disruption budgets", node, known_as=("evict",))
    if found.member is not None:
        yield Step(
            "etcd_cleanup",
            "hand etcd's leadership over, and remove the etcd member",
            (ObjectRef("EtcdMember", "", found.member.name, found.member.id),),
            risk="final",
            known_as=("release_member",),
        )
    if node or host.joined or host.etcd_data or host.keepalived is not None:
        yield Step(
            "retire",
            f"take {host.name} out of use: stop its kubelet, keep its data on its disk, and delete its Node",
            node,
            risk="final",
            known_as=("retire", host.name),
        )


def _warnings(cluster: Cluster, found: Situation, kept: t.Sequence[ClaimPlan]) -> t.Iterator[str]:
    for service in lost_services(cluster):
        yield f"{service.name} is on {found.lost.name} and stays there ({service.named_in}): move it before the machine is switched off or wiped."
    for claim in kept:
        yield f"The data of {policy.label(claim)} stay on {found.lost.name}, since its policy is ignore."
    for name, what in cluster.left_out.items():
        yield f"{name} is in the group 'survivors', but it is {what}: this run leaves it alone. The group is for the masters that live."
    yield from node_name.odd(cluster, found.host if found.host_node is None else None)
    yield from k3s.unknown_servers(cluster)
    yield from vip.other_interface(cluster, found.host, situation.replacement(cluster, found).ip)
