"""Plans how to restore the quorum from one survivor, or refuses. Pure.

The danger is a second cluster: every other master has to be silent or fenced. The way back that loses nothing, a second member, is always preferred.
"""
# Copyright (c) the cloudpods.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import dataclasses
import typing as t

from ansible_collections.cloudpods.ha.plugins.module_utils._distributions import PROVIDERS, host_port, readiness_path
from ansible_collections.cloudpods.ha.plugins.module_utils._etcd.pure.quorum import quorum, voters
from ansible_collections.cloudpods.ha.plugins.module_utils._format import human, printable, url_host
from ansible_collections.cloudpods.ha.plugins.module_utils._models.json import Json
from ansible_collections.cloudpods.ha.plugins.module_utils._models.plan import Executor, Plan, Step
from ansible_collections.cloudpods.ha.plugins.module_utils._models.quorum import EtcdData, Other, Survivor, Wish
from ansible_collections.cloudpods.ha.plugins.module_utils._models.refusal import Refusal
from ansible_collections.cloudpods.ha.plugins.module_utils._plan import causes, consent
from ansible_collections.cloudpods.ha.plugins.module_utils._quorum import names, text

Refusals = t.Iterator[Refusal]
# etcd and its snapshots of the old state need some room beside the copy.
_RESERVE = 256 << 20
_LOOK = "QUORUM_LOST in docs/runbook.md"


def chosen(survivors: t.Sequence[Survivor]) -> t.Optional[Survivor]:
    """The survivor with the newest data. The committed index counts first, since clients have seen only committed writes. None if no data can be read."""
    able = [item for item in survivors if item.data is not None and _is_member(item.data)]
    return max(able, key=lambda item: (newness(item.data), item.host.name), default=None)


def newness(data: t.Optional[EtcdData]) -> t.Tuple[int, int, int]:
    """A sort key for the age of data."""
    return (data.commit, data.last, data.revision) if data else (-1, -1, -1)


def others(survivors: t.Sequence[Survivor], wish: Wish) -> t.Tuple[Other, ...]:
    """Every other master, by the members that the newest data names, or the snapshot; of a restoration that goes on, by its journal."""
    going_on = unfinished(survivors)
    if going_on is not None:
        return recorded_others(going_on.journal)
    best = chosen(survivors)
    members = best.data.members if best and best.data else wish.snapshot.members if wish.snapshot else ()
    provider = next((PROVIDERS[item.host.provider] for item in survivors if item.host.provider), None)
    own = {item.data.member_id for item in survivors if item.data}
    carried = {address for item in survivors for address in item.host.addresses}
    vips = {vip for item in survivors if item.host.keepalived for vip in item.host.keepalived.vips}
    found = []
    for member in members:
        addresses = tuple(dict.fromkeys(host for host in map(url_host, (*member.peer_urls, *member.client_urls)) if host not in vips))
        if member.id not in own and not carried & set(addresses):
            name = provider.node_of_member(member.name) if provider else member.name
            found.append(Other(name or ", ".join(addresses) or member.id, member.id, addresses))
    return tuple(sorted(found, key=lambda item: item.name))


def recorded_others(journal: t.Mapping[str, t.Any]) -> t.Tuple[Other, ...]:
    """The other masters that a journal names."""
    return tuple(Other(item["name"], item["member_id"], tuple(item["addresses"])) for item in journal["others"])


def to_probe(survivors: t.Sequence[Survivor], wish: Wish) -> t.List[str]:
    """The addresses at which nothing may answer: those of every other master, and the VIP where no survivor carries it."""
    found = [address for item in others(survivors, wish) for address in item.addresses]
    return list(dict.fromkeys((*found, *_vip_elsewhere(survivors))))


def unfinished(survivors: t.Sequence[Survivor]) -> t.Optional[Survivor]:
    """The survivor on which an earlier run began a restoration that is neither finished nor put back."""
    return next((item for item in survivors if item.journal and not item.journal.get("closed") and item.journal.get("host") == item.host.name), None)


def plan(survivors: t.Sequence[Survivor], wish: Wish, *, answers: t.Collection[str] = (), closed: t.Collection[str] = ()) -> Plan:
    """Plan the restoration. `answers` are the ADDRESS:PORT that accept a connection from any survivor or the controller, `closed` those that don't."""
    going_on = unfinished(survivors)
    known, best = others(survivors, wish), going_on or chosen(survivors)
    if best is None and wish.snapshot is not None:
        best = next((item for item in survivors if item.host.reachable and item.host.provider), None)
    refusals = [*_hosts(survivors)]
    if not refusals:
        finished = next((item for item in survivors if item.has_quorum and item.journal.get("closed") == "finished"), None)
        if finished is not None and going_on is None:
            return _nothing(finished, wish)
        if going_on is None:
            refusals += [*_needless(survivors, wish), *_data(survivors, best, wish)]
        refusals += _silence(survivors, known, wish, answers, closed)
        refusals += _room(best, wish) if going_on is None else ()
    if refusals or best is None:
        reasons = " ".join(map(str, refusals))
        refused = Plan(state="refused", refusals=tuple(refusals), refused_text=printable(reasons + " Nothing was changed."))
        return dataclasses.replace(refused, text=tuple(text.lines(refused, survivors, known, wish)))
    record = dict(going_on.journal) if going_on else _record(survivors, best, known, wish)
    acts = tuple(record["covers"])
    made = Plan(
        state="resume" if going_on else "needed",
        id=consent.identifier(acts),
        acts=acts,
        provider=best.host.provider,
        executor=Executor(best.host.name, record["node"], best.host.node_ip),
        steps=tuple(_steps(record)),
        vip=record["vip"],
        promote=record["promote"],
        journal={key: record[key] for key in _RECORD},
    )
    return dataclasses.replace(made, text=tuple(text.lines(made, survivors, known, wish)))


# The part of the plan that the survivor's journal holds.
_RECORD = ("host", "node", "ip", "provider", "others", "parked", "left_out", "vip", "promote", "api_path", "snapshot", "source", "covers")


def _record(survivors: t.Sequence[Survivor], best: Survivor, known: t.Sequence[Other], wish: Wish) -> Json:
    host, rest = best.host, [item.host for item in survivors if item is not best]
    vip = min(host.keepalived.vips, default="") if host.keepalived else ""
    snapshot = wish.snapshot
    record: Json = {
        "host": host.name,
        "node": host.node_name or host.hostname,
        "ip": host.node_ip,
        "provider": host.provider,
        "others": [dict(item._asdict()) for item in known],
        "parked": sorted(item.name for item in rest),
        "left_out": sorted({*(item.name for item in known), *(item.node_name or item.hostname for item in rest)}),
        "vip": vip,
        "promote": host.name if vip and host.keepalived and host.keepalived.state != "MASTER" else "",
        "api_path": readiness_path(host.k3s.version if host.k3s else host.kubelet_version),
        "snapshot": {"path": snapshot.path, "token": snapshot.token, "sha256": snapshot.sha256, "taken": snapshot.taken} if snapshot else {},
        "source": f"the snapshot of {snapshot.taken}" if snapshot else "its own data",
    }
    return {**record, "covers": list(_covers(record, best, known))}


def _covers(record: Json, best: Survivor, known: t.Sequence[Other]) -> t.Iterator[str]:
    """What the plan's ID covers. These words are hashed, so they never change."""
    yield (
        f"restore {record['host']} ({record['provider']}) [member {best.data.member_id if best.data else 'unknown'}], machine "
        f"{best.host.machine_id or 'unknown'}"
    )
    yield "from {0}".format("the snapshot " + record["snapshot"]["sha256"] if record["snapshot"] else "its own data")
    for item in known:
        yield f"forget {item.name} [member {item.member_id}] at {', '.join(item.addresses) or 'no address'}"
    for name in record["parked"]:
        yield f"stop {name} for good"
    if record["promote"]:
        yield f"make {record['promote']} the MASTER of the VIP {record['vip']}"


def _steps(record: Json) -> t.Iterator[Step]:
    """The acts that are left, in order. `known_as` is the act's name and the host that it is for."""
    done, host = record.get("done") or (), record["host"]
    provider = PROVIDERS[record["provider"]]
    words = {
        names.STOP: f"stop etcd and the API server of {host}",
        names.COPY: f"copy etcd's data, keys and manifests of {host}, and check the copy; keep another one on this controller",
        names.RESET: f"let etcd of {host} start as a cluster of its own member alone, from {record['source']}",
        names.START: f"start etcd of {host} as before",
        names.OPEN: f"start the API server of {host}; from here on the cluster takes writes, and nothing is put back any more",
        names.CLOSE: f"mark the Nodes that etcd has forgotten ({', '.join(record['left_out']) or 'none'}) for replace_master, and evict their pods",
    }
    for act in (*names.acts(provider), names.CLOSE):
        if act == names.RESET:
            for name in record["parked"]:
                yield Step("restore", f"stop the control plane of {name}, whose member belongs to the old cluster", known_as=(names.PARK, name))
        if act == names.CLOSE and record["vip"]:
            yield Step("restore", f"see that {host} carries the VIP {record['vip']}, and the API answers there", known_as=("vip", host))
        # The survivor's journal does not say whether its copy has reached the controller.
        if act not in done or (act == names.COPY and names.RESET not in done):
            yield Step("restore", words[act], risk="final" if act == names.OPEN else "safe", known_as=(act, host))


def _nothing(finished: Survivor, wish: Wish) -> Plan:
    journal = finished.journal
    # etcd up to 3.5 may leave those that it has forgotten in this list.
    forgotten, parked = {item["member_id"] for item in journal["others"]}, tuple(journal["parked"])
    members = [item for item in (finished.data.members if finished.data else ()) if item.id not in forgotten and not item.name.startswith(parked)]
    made = Plan(state="nothing_to_do", provider=finished.host.provider, executor=Executor(finished.host.name), journal=dict(journal))
    return dataclasses.replace(made, text=tuple(text.finished(journal, wish, members)))


# Why not.


def _hosts(survivors: t.Sequence[Survivor]) -> Refusals:
    if not survivors:
        yield Refusal("NO_SURVIVORS", "The inventory names no survivor.", "List the masters that live in the group 'survivors'; one is enough.")
    for item in survivors:
        host = item.host
        if not host.reachable:
            yield Refusal(
                "SURVIVOR_UNREACHABLE",
                f"The survivor {host.name} could not be read over SSH: {host.error.rstrip('.')}.",
                causes.host_remedy(host.error, "survivor") + " If that machine is dead too, take it out of the group 'survivors'.",
            )
        elif host.foreign_etcd:
            yield Refusal(
                "ETCD_EXTERNAL",
                f"The API server of {host.name} keeps its data in an external etcd: {host.foreign_etcd}.",
                "Bring that etcd back as its own documentation says.",
            )
        elif host.error or not host.provider:
            yield Refusal("HOST_UNREADABLE", f"On {host.name}: {(host.error or item.error).rstrip('.')}.", "Only a master with an etcd member can be restored.")
        elif not item.resettable:
            yield Refusal(
                "HOST_UNREADABLE",
                f"On {host.name} the command in etcd's manifest is not understood: no line '- etcd' stands in it.",
                f"Restore by hand, see {_LOOK}.",
            )


def _needless(survivors: t.Sequence[Survivor], wish: Wish) -> Refusals:
    """Refuse a restoration that would lose existing data or a quorum."""
    alive = [item.host.name for item in survivors if item.has_quorum]
    if alive:
        yield Refusal(
            "QUORUM_PRESENT",
            f"etcd has its quorum: the member of {' and '.join(alive)} answers.",
            "Replace the lost master with replace_master. There is nothing to restore.",
        )
        return
    members = next((item.data.members for item in survivors if item.data and newness(item.data) == max(newness(one.data) for one in survivors)), ())
    total, known = voters(members), {item.data.member_id: item for item in survivors if item.data}
    able = [known[member.id] for member in total if member.id in known]
    if total and len(able) >= quorum(len(total)) and wish.snapshot is None:
        resting = [f"{item.host.name} ({item.host.etcd_health or 'no etcd answers on it'})" for item in able]
        yield Refusal(
            "QUORUM_REACHABLE",
            f"{len(able)} of {len(total)} members have their data, which is a quorum: {', '.join(resting)}.",
            "Start etcd on them (systemctl status kubelet or k3s; the log of etcd says what is in the way). Nothing is lost then.",
        )


def _data(survivors: t.Sequence[Survivor], best: t.Optional[Survivor], wish: Wish) -> Refusals:
    clusters = sorted({item.data.cluster_id for item in survivors if item.data})
    if len(clusters) > 1:
        yield Refusal(
            "ETCD_SPLIT",
            f"The survivors' members belong to different etcd clusters: {', '.join(clusters)}.",
            "Leave the one in the group 'survivors' whose cluster is to go on.",
        )
    if wish.snapshot is not None and wish.snapshot.error:
        yield Refusal(
            "RESTORE_SNAPSHOT",
            f"The snapshot {wish.snapshot.path} can't be used: {wish.snapshot.error.rstrip('.')}.",
            "Name another one, or leave restore_quorum_snapshot out to restore the survivor's own data.",
        )
    elif wish.snapshot is None and (best is None or best.data is None):
        why = "; ".join(f"{item.host.name}: {item.error or 'it is no voting member of its own cluster'}" for item in survivors)
        yield Refusal(
            "ETCD_DATA",
            f"No survivor has data of etcd from which the cluster could go on ({why}).",
            "Restore a snapshot: set restore_quorum_snapshot to a file on this controller.",
        )


def _silence(survivors: t.Sequence[Survivor], known: t.Sequence[Other], wish: Wish, answers: t.Collection[str], closed: t.Collection[str]) -> Refusals:
    """Refuse while another master may run: two clusters with one identity would serve the same nodes."""
    strange = sorted(set(wish.fenced) - {item.name for item in known})
    if strange:
        yield Refusal(
            "MASTER_UNKNOWN",
            f"restore_quorum_fenced names {', '.join(strange)}; the other masters are {', '.join(item.name for item in known) or 'none'}.",
            "Correct the name.",
        )
    yield from unsilenced([item for item in known if item.name not in wish.fenced], answers, closed)
    elsewhere = [where for where in answers if _is_at(where, _vip_elsewhere(survivors))]
    if elsewhere:
        yield Refusal(
            "MASTER_ANSWERS",
            f"The VIP answers at {', '.join(sorted(elsewhere))}, and no survivor carries it: another master is alive.",
            "Find the machine that carries it, and power it off or add it to the group 'survivors'.",
        )


def unsilenced(known: t.Sequence[Other], answers: t.Collection[str], closed: t.Collection[str]) -> Refusals:
    """Refuse each master that the probes do not prove silent."""
    for item in known:
        mine = [where for where in answers if _is_at(where, item.addresses)]
        if mine:
            yield Refusal(
                "MASTER_ANSWERS",
                f"The master {item.name} still accepts connections at {', '.join(sorted(mine))}.",
                "If it can be repaired, add it to the group 'survivors': a second member with its data brings the quorum back, and nothing is lost. If not, "
                f"power it off for good, or set restore_quorum_fenced=[{item.name}] if it certainly can't run.",
            )
        elif not any(_is_at(where, item.addresses) for where in closed):
            yield Refusal(
                "MASTER_UNPROBED",
                f"No address of the master {item.name} ({', '.join(item.addresses) or 'none is known'}) could be probed, so it may still run.",
                f"Power it off for good, then set restore_quorum_fenced=[{item.name}].",
            )


def _room(best: t.Optional[Survivor], wish: Wish) -> Refusals:
    if best is None:
        return
    # Several programs may restore a snapshot, each into a folder of its own.
    more = 4 * wish.snapshot.size_bytes if wish.snapshot else best.copy_bytes
    for where, need, free in (
        (f"{best.host.name} under {names.FOLDER}", best.copy_bytes + more + _RESERVE, best.free_bytes),
        ("this controller", best.copy_bytes + _RESERVE, wish.free_bytes),
    ):
        if free < need:
            yield Refusal("RESTORE_ROOM", f"The copy needs {human(need)}, and {where} has {human(free)} free.", "Make room there first.")


def _is_member(data: EtcdData) -> bool:
    return any(member.id == data.member_id and not member.learner for member in data.members)


def _vip_elsewhere(survivors: t.Sequence[Survivor]) -> t.List[str]:
    vips = {vip for item in survivors if item.host.keepalived for vip in item.host.keepalived.vips}
    return sorted(vips - {address for item in survivors for address in item.host.addresses})


def _is_at(where: str, addresses: t.Collection[str]) -> bool:
    return any(where == host_port(address, int(where.rpartition(":")[2])) for address in addresses)
