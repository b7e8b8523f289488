"""Combines the reports of the API, the hosts and the etcd members, each the result of a task. Pure.

A task's result is a mapping with `unreachable` or `failed` and `msg`, or with the module's return value.
"""
# Copyright (c) the cloudpods.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import dataclasses
import typing as t

from ansible_collections.cloudpods.ha.plugins.module_utils._format import address
from ansible_collections.cloudpods.ha.plugins.module_utils._models.cluster import Cluster, Lost, Vip
from ansible_collections.cloudpods.ha.plugins.module_utils._models.etcd import Etcd
from ansible_collections.cloudpods.ha.plugins.module_utils._models.host import Host
from ansible_collections.cloudpods.ha.plugins.module_utils._models.json import Json
from ansible_collections.cloudpods.ha.plugins.module_utils._models.kubernetes import Node
from ansible_collections.cloudpods.ha.plugins.module_utils._plan import floating
from ansible_collections.cloudpods.ha.plugins.module_utils._plan.failure import summary
from ansible_collections.cloudpods.ha.plugins.module_utils._plan.machines import LEAVING, lost_member, node_of_member, url_hosts
from ansible_collections.cloudpods.ha.plugins.module_utils._restore import from_json

_NOT_ASKED: Json = {"failed": True, "msg": "it was not read"}


def compose(*, api: Json, hosts: t.Sequence[Json], wanted: str, leaving: bool = False) -> Cluster:
    """Return the complete cluster.

    `api` is the `cluster` of control_plane_info; `hosts` a list of {name, role, host, members, probes}, where `host` is a result of
    control_plane_host_info, `members` one of etcd_member_info, and `probes` {addresses, open, closed} that of port_probe on the lost node's addresses.
    A VIP identifies no machine: neither a Node nor the lost machine is matched by it, and an answer there is not the lost machine's.
    `leaving`: the machine is to leave while it lives; if it answers, its host gets that role. So does a machine whose departure an earlier run began.
    """
    cluster = from_json(Cluster, api)
    everyone = tuple(host_of(item) for item in hosts)
    if leaving or (cluster.journal or {}).get("leaving"):
        leaver_name = _host_of_lost(cluster.lost, everyone)
        everyone = tuple(host._replace(role=LEAVING) if host.name == leaver_name else host for host in everyone)
        hosts = [{**item, "role": LEAVING} if item["name"] == leaver_name else item for item in hosts]
    left_out = dict(_left_out(cluster, everyone, hosts, wanted))
    reports = tuple(host for host in everyone if host.name not in left_out)
    vips = _vips(reports)
    moved = floating.moved(cluster.lost, reports, cluster.nodes) if cluster.lost else set()
    # A kubelet may have registered the VIP alone: then its Node has the address that its host names.
    own = {floating.own_name(host): (host.node_ip,) for host in reports if host.node_ip}
    nodes = tuple(
        dataclasses.replace(node, addresses=_without(node.addresses, vips | (moved if _is(node, cluster.lost) else set())) or own.get(node.name, ()))
        for node in cluster.nodes
    )
    several = floating.shared(cluster.nodes)
    nodes = floating.without(nodes, reports, several)
    cluster = dataclasses.replace(cluster, nodes=nodes, etcd=_etcd(hosts, reports))
    lost = cluster.lost or _lost_member(cluster, wanted)
    if lost is not None:
        carried = {item for host in reports for item in host.addresses}
        lost = dataclasses.replace(
            lost, addresses=floating.rest(_without(lost.addresses, vips | moved), several), outer_addresses=_without(lost.outer_addresses, vips | carried)
        )
        seen_in = list(lost.seen_in)
        if lost_member(dataclasses.replace(cluster, lost=lost)) is not None:
            seen_in.append("etcd")
        elsewhere = vips | moved
        outside = carried & set(cluster.lost.outer_addresses if cluster.lost else ())
        answers = _probed(hosts, "open", elsewhere | outside)
        # Silence at a possibly shared address proves nothing.
        closed = _probed(hosts, "closed", elsewhere | outside | several | set(lost.outer_addresses))
        lost = dataclasses.replace(lost, answers=answers, probed=bool(answers or closed), seen_in=tuple(dict.fromkeys(seen_in)))
    return dataclasses.replace(cluster, hosts=reports, left_out=left_out, lost=lost, vip=vip_of(reports, everyone))


def host_reports(results: t.Sequence[Json], survivors: t.Sequence[str], executor: str = "", members: t.Optional[Json] = None) -> t.List[Json]:
    """The `hosts` of `compose`, from the results of a loop of control_plane_host_info and the etcd members that the executor sees."""
    reports = []
    for result in results:
        name = result[result["ansible_loop_var"]]
        role = "survivor" if name in survivors else "replacement"
        reports.append({"name": name, "role": role, "host": result, "members": (members or {}) if name == executor else {}})
    return reports


def host_of(item: Json) -> Host:
    result = item.get("host") or _NOT_ASKED
    if "host" in result:
        return from_json(Host, result["host"])
    return Host(name=item["name"], role=item["role"], reachable=False, error=summary(result))


def vip_of(hosts: t.Sequence[Host], everyone: t.Sequence[Host] = ()) -> Vip:
    """The VIP that the masters declare. Any host of the inventory may hold it."""
    declared = sorted(_vips(hosts))
    if not declared:
        return Vip()
    return Vip(address=declared[0], holders=tuple(host.name for host in everyone or hosts if declared[0] in host.addresses))


def _host_of_lost(lost: t.Optional[Lost], hosts: t.Sequence[Host]) -> str:
    """The host of the group 'survivors' that answers and is the machine that was named; empty without one.

    Its name or address finds it, its machine ID decides.
    """
    if lost is None:
        return ""
    addresses = set(lost.addresses) - _vips(hosts)
    for host in hosts:
        named = lost.name in (host.name, floating.own_name(host)) or bool(addresses & set(host.addresses))
        another = bool(host.machine_id and lost.machine_id) and host.machine_id != lost.machine_id
        if host.role == "survivor" and host.reachable and named and not another:
            return host.name
    return ""


def _left_out(cluster: Cluster, hosts: t.Sequence[Host], reports: t.Sequence[Json], wanted: str) -> t.Iterator[t.Tuple[str, str]]:
    """Yield each host in the group 'survivors' that is not a survivor by its Node, and what it is instead.

    The lost machine is known by its name or address, and only while it does not answer: one that answers is refused.

    """
    lost = cluster.lost
    names = {address(wanted), *(map(address, (lost.name, lost.hostname_label, *lost.addresses)) if lost else ())}
    own = {item["name"]: {address(item["name"]), address(item.get("address") or item["name"])} for item in reports}
    for host in hosts:
        if host.role != "survivor":
            continue
        if not host.reachable:
            if own.get(host.name, set()) & names - {""}:
                yield host.name, "the lost machine"
            continue
        nodes = [node for node in cluster.nodes if set(node.addresses) & set(host.addresses)]
        named = [node for node in nodes if node.name == floating.own_name(host)] or nodes
        if not host.provider and not host.error and named and not any(node.control_plane for node in named):
            yield host.name, "a worker"


def _etcd(hosts: t.Sequence[Json], reports: t.Sequence[Host]) -> Etcd:
    views: t.List[Etcd] = []
    errors: t.List[str] = []
    for item in hosts:
        result = item.get("members")
        if item["role"] != "survivor" or not result:
            continue
        view = from_json(Etcd, result["etcd"]) if "etcd" in result else Etcd(error=summary(result))
        if view.error:
            errors.append(f"{item['name']}: {view.error}")
        else:
            views.append(view._replace(executor=item["name"]))
    if not views:
        return Etcd(error="; ".join(errors) or "no survivor could be read")
    clusters = {view.cluster_id for view in views}
    if len(clusters) > 1:
        listed = ", ".join(f"{view.executor} is in cluster {view.cluster_id}" for view in views)
        return views[0]._replace(error=f"the survivors are in different etcd clusters: {listed}")
    holders = {host.name for host in reports if host.role == "survivor" and host.etcd_health == "ok"}
    # A member that was not defragmented is full before the others, and then all of them refuse writes.
    return sorted(views, key=lambda view: (view.executor not in holders, view.executor))[0]._replace(db_size=max(view.db_size for view in views))


def _lost_member(cluster: Cluster, wanted: str) -> t.Optional[Lost]:
    for member in cluster.etcd.members:
        addresses = url_hosts(member.peer_urls)
        name = node_of_member(cluster, member)
        if wanted == name or address(wanted) in addresses:
            return Lost(name=name or wanted, addresses=tuple(sorted(addresses)), hostname_label=name or wanted, seen_in=("etcd",))
    return None


def _probed(hosts: t.Sequence[Json], key: str, vips: t.AbstractSet[str]) -> t.Tuple[str, ...]:
    """The ADDRESS:PORT that any host names as open or closed, without those of a VIP."""
    found = {where for item in hosts for where in (item.get("probes") or {}).get(key) or []}
    return tuple(sorted(where for where in found if where.rpartition(":")[0].strip("[]") not in vips))


def _without(addresses: t.Sequence[str], vips: t.AbstractSet[str]) -> t.Tuple[str, ...]:
    return tuple(item for item in addresses if item not in vips)


def _is(node: Node, lost: t.Optional[Lost]) -> bool:
    return lost is not None and node.name == lost.name


def _vips(hosts: t.Sequence[Host]) -> t.Set[str]:
    return {vip for host in hosts if host.keepalived and host.role == "survivor" for vip in host.keepalived.vips}
