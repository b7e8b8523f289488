"""A restoration of the quorum as lines for a person at a terminal. Pure."""
# Copyright (c) the cloudpods.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import shlex
import typing as t

from ansible_collections.cloudpods.ha.plugins.module_utils._models.etcd import Member
from ansible_collections.cloudpods.ha.plugins.module_utils._models.plan import Plan
from ansible_collections.cloudpods.ha.plugins.module_utils._models.quorum import Other, Survivor, Wish
from ansible_collections.cloudpods.ha.plugins.module_utils._plan.text import fit
from ansible_collections.cloudpods.ha.plugins.module_utils._quorum.names import FOLDER

_STATES = {
    "needed": "PLAN {0}: bring the quorum of etcd back from {1}, from {2}",
    "resume": "PLAN {0}: go on bringing the quorum of etcd back from {1}, where an earlier run stopped",
    "refused": "REFUSED: the quorum of etcd is not restored",
}


def lines(plan: Plan, survivors: t.Sequence[Survivor], others: t.Sequence[Other], wish: Wish) -> t.Iterator[str]:
    """Refusals, findings, a better way if there is one, the acts, and the next steps. Each line fits 100 columns."""
    for line in _lines(plan, survivors, others, wish):
        yield from fit(line)


def _lines(plan: Plan, survivors: t.Sequence[Survivor], others: t.Sequence[Other], wish: Wish) -> t.Iterator[str]:
    yield _STATES[plan.state].format(plan.id, plan.executor.host, plan.journal.get("source", ""))
    for refusal in plan.refusals:
        yield ""
        yield f"  [{refusal.code}] {refusal.observed}"
        yield f"      -> {refusal.remedy}"
    yield ""
    yield from _found(plan, survivors, others, wish)
    if plan.refusals:
        yield ""
        yield "How to go on: do what stands behind each ->, then run again."
        return
    if plan.state == "needed" and others:
        yield ""
        yield (
            f"BETTER, if any of {_names(others)} can still be brought back: power it on, or put its disk into a machine with its address, and add it to the "
            "group 'survivors'. A second member with its data is a quorum again, and nothing is lost."
        )
    yield ""
    yield "Will do:"
    for number, step in enumerate(plan.steps, start=1):
        yield from fit(f"  {number}. {step.act}", indent=5)
    yield ""
    yield "This takes some minutes, in which the API does not answer. Pods go on running."
    if plan.journal.get("snapshot"):
        yield ""
        yield (
            f"LOST FOR GOOD: what was written after {plan.journal['snapshot']['taken']}. The cluster believes in pods and volumes as they were then; restart "
            "kubelet on every node afterwards, and what watches the API."
        )
        for item in survivors:
            if item.data and wish.snapshot and item.data.revision > wish.snapshot.revision:
                yield (
                    f"{item.host.name} has newer data (revision {item.data.revision}, the snapshot {wish.snapshot.revision}): without restore_quorum_snapshot "
                    "nothing is lost."
                )
    yield ""
    yield from _danger(others)
    yield ""
    yield f"To carry out this plan and no other: -e restore_quorum_plan={plan.id}"


def _found(plan: Plan, survivors: t.Sequence[Survivor], others: t.Sequence[Other], wish: Wish) -> t.Iterator[str]:
    for item in survivors:
        if not item.host.reachable:
            continue
        data = item.data
        state = f"revision {data.revision}, raft term {data.term}, index {data.commit}" if data else item.error
        newest = ": chosen, since it has committed the most" if plan.executor.host == item.host.name and len(survivors) > 1 and data else ""
        yield f"Survivor:  {item.host.name}: {state}{newest}"
    for other in others:
        silent = (
            "fenced by restore_quorum_fenced"
            if other.name in wish.fenced
            else "answers"
            if _answers(plan, other)
            else "silent"
            if not plan.refusals
            else "not judged"
        )
        yield f"Other:     {other.name} ({', '.join(other.addresses) or 'address unknown'}), member {other.member_id}: {silent}"


def _answers(plan: Plan, other: Other) -> bool:
    return any(item.code == "MASTER_ANSWERS" and f" {other.name} " in item.observed for item in plan.refusals)


def _danger(others: t.Sequence[Other]) -> t.Iterator[str]:
    if others:
        yield (
            f"KEEP OFF: {_names(others)}. The restored cluster has forgotten them. One that comes back is turned away by etcd, but serves what it last knew, "
            "and several at once would start the old cluster again beside this one."
        )


def finished(journal: t.Mapping[str, t.Any], wish: Wish, members: t.Sequence[Member] = ()) -> t.Iterator[str]:
    """The next steps after a restoration; none once other `members` have joined. Commands are never wrapped, so that they can be copied."""
    host, lost = journal["host"], [*(item["name"] for item in journal["others"]), *journal["parked"]]
    if len(members) > 1:
        yield f"NOTHING TO DO: etcd has its quorum, with {len(members)} members: {', '.join(item.name for item in members)}"
        return
    yield from fit("DONE: etcd has its quorum again, with one member, that of {host}, from {source}".format(**journal))
    if not lost:
        return
    sources = " ".join(f"-i {shlex.quote(source)}" for source in wish.inventory) or "-i INVENTORY"
    yield ""
    yield "One member has no spare. Go back to three now: replace one lost master after the other."
    for number, name in enumerate(lost, start=1):
        living = "has " + host if number == 1 else "has the new master too"
        yield from fit(
            f"  {number}. In the inventory, the group 'survivors' {living}, and 'replacement' the machine that takes the place of {name}. Then:", indent=5
        )
        yield f"     ansible-playbook cloudpods.ha.replace_master {sources} -e replace_master_lost={name}"
    yield ""
    yield "Keep the old machines off. To retire one that comes back:"
    yield f"     ansible-playbook cloudpods.ha.retire_node {sources} -e retire_node_host=HOST"
    yield ""
    here = f"{wish.directory}/restore-quorum"
    yield from fit(f"What was there before is kept, with every Secret of the cluster. Remove it when all is well: {FOLDER} on {host}, and here {here}")


def _names(others: t.Sequence[Other]) -> str:
    names = [item.name for item in others]
    return names[0] if len(names) == 1 else f"{', '.join(names[:-1])} and {names[-1]}"
