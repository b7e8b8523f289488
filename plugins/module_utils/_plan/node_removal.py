"""Decides from just-read objects whether the lost Node may be deleted, and describes its remaining objects."""
# Copyright (c) the cloudpods.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import typing as t

from ansible_collections.cloudpods.ha.plugins.module_utils._errors import Unsafe
from ansible_collections.cloudpods.ha.plugins.module_utils._k8s.pure import parse
from ansible_collections.cloudpods.ha.plugins.module_utils._models.json import Json
from ansible_collections.cloudpods.ha.plugins.module_utils._models.refusal import Refusal

_POWER_OFF = "Power the machine off, then run again."


class Found(t.NamedTuple):
    """The planned Node, None if it is gone, and the sign of life that prevents its deletion."""

    node: t.Optional[Json] = None
    alive: t.Optional[Refusal] = None


def find(live: t.Optional[Json], *, leases: t.Sequence[Json], plan: Json) -> Found:
    """Judge the Node that now has the planned name. Raises Unsafe if another machine has registered with it since the plan was made.

    A machine that was powered off a moment ago still looks alive, as does one that came back.
    """
    name, uid = plan["lost"]["name"], plan["lost"].get("uid")
    if live is None or not uid:
        # The plan had the Node as gone: one of that name is another machine's.
        return Found()
    now = live["metadata"]["uid"]
    if now != uid:
        observed = f"The Node {name} has the UID {now}, but the plan was made for {uid}: a machine has registered with that name since."
        raise Unsafe("NODE_RETURNED", observed, _POWER_OFF)
    # Later findings don't change that a Node was deleted earlier.
    return Found(live, None if plan.get("drain") or live["metadata"].get("deletionTimestamp") else _alive(live, leases, plan))


def _alive(live: Json, leases: t.Sequence[Json], plan: Json) -> t.Optional[Refusal]:
    """A sign of a running kubelet on the machine that the plan had as lost.

    The executor's heartbeat is the clock, else those of the other masters: their clocks were compared. That of the lost machine, or of a worker, may be wrong.
    """
    name = live["metadata"]["name"]
    masters = {item["name"] for item in (plan.get("before") or {}).get("nodes") or [] if not item["lost"] and item["name"] != name}
    now = parse.newest_lease(leases, {str((plan.get("executor") or {}).get("name") or "")} - {name})
    now = now or parse.newest_lease(leases, masters)
    node = parse.node(live, leases=leases, now=now)
    age = node.lease_age_seconds
    heartbeat = "" if age is None else f" (last kubelet heartbeat {age} s ago)"
    own = next((item for item in leases if item["metadata"]["name"] == name), None)
    limit = ((own or {}).get("spec") or {}).get("leaseDurationSeconds") or parse.LEASE_SECONDS
    if node.ready:
        return Refusal("NODE_READY", f"The Node {name} is Ready{heartbeat}.", _POWER_OFF)
    if parse.kubelet_runs(node, limit=limit):
        running = f"The Node {name} is not Ready, but its kubelet runs{heartbeat}."
        return Refusal("NODE_READY", running, _POWER_OFF)
    if own and not now:
        untimed = f"No master has a heartbeat by which that of the Node {name} could be judged."
        return Refusal("NODE_READY", untimed, "Bring the kubelet of a survivor back, then run again.")
    return None


def prove_member_dead(etcd: Json, *, plan: Json) -> None:
    """Raise Unsafe unless the lost etcd member, which K3s removes with the Node, is dead. `etcd` is the record Etcd as JSON, read now."""
    members, error = etcd.get("members") or [], etcd.get("error")
    if error or not members:
        observed = f"K3s removes the etcd member with the Node, but etcd can't be read now: {(error or 'etcd listed no members').rstrip('.')}."
        raise Unsafe("ETCD_UNREADABLE", observed, "Restore access to etcd on a survivor, then run again.")
    known = {plan.get("member_id"), plan.get("member_name")} - {"", None}
    for member in members:
        if member.get("healthy") and known & {member.get("id"), member.get("name")}:
            observed = "The etcd member {id} ({name}) of the lost node answers a linearizable read now, and K3s would remove it with the Node."
            raise Unsafe("MEMBER_HEALTHY", observed.format(**member), _POWER_OFF)


def prove_silent(probe: Json, *, plan: Json) -> None:
    """Raise Unsafe unless a probe, made just before the member or the Node is removed, proves that the lost machine is silent.

    `probe` is the result of module port_probe for the addresses in the plan's `probe`; a failed one proves nothing.
    """
    lost, wanted = plan.get("lost") or {}, list(plan.get("probe") or [])
    if not wanted:
        return
    name, answers = lost.get("name"), [str(item) for item in probe.get("open") or []]
    if answers:
        raise Unsafe("NODE_ANSWERS", f"The lost machine {name} accepts connections at {', '.join(answers)} now.", _POWER_OFF)
    # As for the plan, one address is enough: a survivor may have no route to the others. At an outer one another machine may be silent.
    outer = lost.get("outer_addresses") or ()
    closed = [where for where in probe.get("closed") or [] if str(where).rpartition(":")[0].strip("[]") not in outer]
    if probe.get("failed") or probe.get("unreachable") or not closed:
        why = str(probe.get("msg") or "no reason given").rstrip(".")
        raise Unsafe("NODE_UNPROBED", f"Whether the lost machine {name} answers at {', '.join(wanted)} could not be probed: {why}.", "Run again.")


def evictable(pod: Json) -> bool:
    """Whether a drain evicts the pod: a DaemonSet would recreate its pod, and a static pod can't be deleted."""
    return all(owner.get("kind") not in ("DaemonSet", "Node") for owner in pod["metadata"].get("ownerReferences") or [])


def described(item: Json) -> str:
    """An object with its finalizers."""
    meta = item["metadata"]
    name = "/".join(filter(None, (meta.get("namespace"), meta["name"])))
    since = meta.get("deletionTimestamp")
    details = [f"being deleted since {since}"] if since else []
    if meta.get("finalizers"):
        details.append(f"held by the finalizers {', '.join(meta['finalizers'])}")
    return "{0} {1}{2}".format(item.get("kind") or "object", name, f" ({'; '.join(details)})" if details else "")
