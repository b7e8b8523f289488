"""The report of a replacement, for programs and for people. Pure."""
# Copyright (c) the cloudpods.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import typing as t

from ansible_collections.cloudpods.ha.plugins.module_utils import _stored
from ansible_collections.cloudpods.ha.plugins.module_utils._distributions import K3S, KUBEADM
from ansible_collections.cloudpods.ha.plugins.module_utils._format import printable
from ansible_collections.cloudpods.ha.plugins.module_utils._k8s.pure.parse import moment
from ansible_collections.cloudpods.ha.plugins.module_utils._models.json import Json
from ansible_collections.cloudpods.ha.plugins.module_utils._models.kubernetes import ObjectRef
from ansible_collections.cloudpods.ha.plugins.module_utils._models.plan import ClaimPlan, Plan, Step
from ansible_collections.cloudpods.ha.plugins.module_utils._models.refusal import Refusal
from ansible_collections.cloudpods.ha.plugins.module_utils._report.claims import with_outcome
from ansible_collections.cloudpods.ha.plugins.module_utils._report.page import page
from ansible_collections.cloudpods.ha.plugins.module_utils._report.text import text
from ansible_collections.cloudpods.ha.plugins.module_utils._restore import from_json
from ansible_collections.cloudpods.ha.plugins.module_utils._serialize import to_json

_RETURNS = {
    KUBEADM.name: "its kubelet can register itself as a Ready Node within seconds",
    K3S.name: "its K3s rejoins this cluster automatically, or starts a second one with the same certificates",
}
_RETURN = "When the old machine {lost} is powered on again, {does}{keepalived}. "
_KEEPALIVED = ", and its keepalived still acts as MASTER of the VIP"
_RETIRE = "Keep it powered off, or retire it immediately: ansible-playbook cloudpods.ha.retire_node -e retire_node_host={lost}"
_SAME_NAME = "Keep it powered off, or disconnect it from this network and wipe its disks: another machine has its name now."
_AGAIN = "Fix the cause, then run again; it continues from here, by a new plan (inspect_master shows its ID)."


def report(plan: Plan, journal: Json, results: Json, *, failure: str = "", refusals: t.Sequence[Refusal] = (), written: str = "") -> Json:
    """Return {json, text, html}. `results` holds the published result of each phase, by phase; `refusals` are those for which a phase failed; `written` is
    the time now, RFC 3339.

    The outcome is 'refused' with a refused plan, 'failed' with a failure, 'done' if everything was proven, else 'open': only some phases ran.
    """
    journal = _own(plan, journal)
    refusals = (*plan.refusals, *refusals)
    verified = results.get("verify") or {}
    outcome = "refused" if plan.state == "refused" else "failed" if failure else "done" if verified.get("ok") else "open"
    claims = _claims(plan, journal)
    services = [f"{item.name} was on the lost machine ({item.named_in}). {item.remedy}" for item in plan.services]
    stays = [] if outcome == "refused" or not plan.lost else [_returns(plan, outcome)]
    data = {
        "format": _stored.FORMATS[_stored.REPORT],
        "outcome": outcome,
        "summary": _summary(plan, outcome, failure, refusals),
        "written": written,
        "failure": failure,
        "provider": plan.provider,
        "lost": to_json(plan.lost),
        "replacement": to_json(plan.replacement),
        "before": journal.get("before") or dict(plan.before) or None,
        "after": verified.get("control_plane") or None,
        "plan": {"id": plan.id, "steps": [_step(step) for step in plan.steps]},
        "refusals": to_json(refusals),
        "touched": to_json(_touched(plan, journal)),
        "claims": [with_outcome(claim, results.get("stateful_recovery") or {}) for claim in claims],
        "phases": list(_phases(journal)),
        "backup": results.get("backup") or journal.get("backup") or {},
        # Here, since format 1 has no further keys at its top.
        "results": {**results, "report": {"release": _stored.RELEASE}},
        "warnings": [*services, *plan.warnings, *stays],
        "todo": [*services, *_todo(outcome, refusals, claims), *stays],
    }
    return {"json": data, "text": [printable(line) for line in text(data, claims)], "html": page(data)}


def _own(plan: Plan, journal: Json) -> Json:
    """The journal if it is that of this replacement: a refused plan has none, and a finished one of another plan is of an earlier loss."""
    other = plan.state in ("needed", "resume") and journal.get("finished") and journal.get("approved") != plan.id
    return {} if other or plan.state == "refused" else journal


def _step(step: Step) -> Json:
    """The step without the fields that only the plan's ID needs."""
    return {key: value for key, value in to_json(step).items() if key != "known_as"}


def _summary(plan: Plan, outcome: str, failure: str, refusals: t.Sequence[Refusal]) -> str:
    lost, new = plan.lost.name if plan.lost else "The node", plan.replacement.name or plan.replacement.host
    by = f" by {new}" if new else ""
    if outcome == "done":
        return f"{lost} was replaced{by}; a new reading of the cluster proves it."
    if outcome == "refused":
        why = "1 reason" if len(plan.refusals) == 1 else f"{len(plan.refusals)} reasons"
        return f"{lost} was not replaced: the plan was refused for {why}, and nothing was changed."
    if outcome == "failed":
        codes = ", ".join(item.code for item in refusals)
        return f"The replacement of {lost}{by} stopped" + (f" at a refusal: {codes}." if codes else f": {failure}")
    return f"{lost} is not replaced yet, or the replacement is not proven."


def _returns(plan: Plan, outcome: str) -> str:
    lost = plan.lost.name if plan.lost else ""
    if plan.leaving and outcome != "done":
        return f"Keep {plan.leaving} running until the replacement is proven: it may still vote in etcd, and hold the only copy of a volume."
    if plan.leaving:
        return f"Wipe the disks of {plan.leaving} before it serves another purpose: they hold keys of the cluster, and the volumes as they were."
    remedy = _SAME_NAME if lost == plan.replacement.name else _RETIRE
    return (_RETURN + remedy).format(lost=lost, does=_RETURNS.get(plan.provider, _RETURNS[KUBEADM.name]), keepalived=_KEEPALIVED if plan.vip else "")


def _todo(outcome: str, refusals: t.Sequence[Refusal], claims: t.Sequence[ClaimPlan]) -> t.Iterator[str]:
    """The open tasks for a person, the most urgent first."""
    if outcome == "failed":
        yield _AGAIN
    elif outcome == "open":
        yield "Run again without --tags and --skip-tags: the rest is carried out, and everything is proven."
    for refusal in refusals:
        yield f"[{refusal.code}] {refusal.remedy}"
    if outcome == "refused":
        return
    for claim in claims:
        if claim.policy in ("ignore", "refuse"):
            yield f"Decide about the claim {claim.namespace}/{claim.name}, which was left alone: {claim.reason}"
        elif claim.reclaim_policy == "Retain":
            yield f"Delete the volume object {claim.pv_name} of the former {claim.namespace}/{claim.name} once nothing needs it; its reclaim policy is Retain."


def _phases(journal: Json) -> t.Iterator[Json]:
    """The phases in the order of their start: {phase, started, seconds, waits: [{what, seconds}]}."""
    phases = journal.get("phases") or {}
    for phase, marks in sorted(phases.items(), key=lambda item: (not item[1].get("started"), item[1].get("started") or "")):
        start, end = moment(marks.get("started")), moment(marks.get("finished"))
        seconds = int((end - start).total_seconds()) if start and end and end >= start else None
        yield {"phase": phase, "started": marks.get("started") or "", "seconds": seconds, "waits": (marks.get("waits") or []) if seconds is not None else []}


def _touched(plan: Plan, journal: Json) -> t.List[ObjectRef]:
    """The objects that all runs of this replacement planned to change; without a journal, those of this plan."""
    known = [from_json(ObjectRef, item) for item in journal.get("touched") or []]
    return known or [ref for step in plan.steps for ref in step.objects if not step.waits]


def _claims(plan: Plan, journal: Json) -> t.List[ClaimPlan]:
    """The outcome of each claim in all runs of this replacement, and the claims that were left alone."""
    begun = [from_json(ClaimPlan, item) for item in journal.get("claims") or []]
    return list({item.uid: item for item in (*begun, *plan.claims, *plan.kept_claims)}.values())
