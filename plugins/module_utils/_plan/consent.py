"""Decides about consent to a plan: what its ID covers, what changed since, and the command that carries it out. Pure."""
# Copyright (c) the cloudpods.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import dataclasses
import difflib
import hashlib
import posixpath
import re
import shlex
import typing as t

from ansible_collections.cloudpods.ha.plugins.module_utils import _stored
from ansible_collections.cloudpods.ha.plugins.module_utils._models.kubernetes import ObjectRef
from ansible_collections.cloudpods.ha.plugins.module_utils._models.plan import ClaimPlan, Plan, Step

# What the ID covers of each act, by its name. These words are hashed, so they never change: an ID that an earlier release showed is that of the same plan.
# People read Step.act. An act without a line here is covered by its name and its values as they are.
_COVERED: t.Mapping[str, str] = {
    "snapshot": "take an etcd snapshot on {0}, verify it, and keep a copy of every object below",
    "wait_for_pods": "wait until pod garbage collection has deleted the pods of the lost node",
    "remove_member": "remove the etcd member",
    "member_leaves": "wait for K3s to remove the etcd member, and remove it if it stays",
    "delete_node": "cordon and delete the Node",
    "drain_node": "drain and delete the Node",
    "delete_attachments": "delete stale attachments",
    "promote": "make {0} the MASTER of the VIP {1} (priority {2})",
    "remove_stale_member": "remove the etcd member of an interrupted join",
    "forget_password": "delete the K3s node password of the former {0}",
    "block_folders": "block the folders of the lost volumes on {0}, so that no pod starts on an empty folder: {1}",
    "join_native": "join {0} ({1}) as a control-plane node through {2}",
    "join_ocboot": "join {0} ({1}) as a control-plane node through {2}, by ocboot",
    "join_manual": "join {0} ({1}) as a control-plane node through {2}, by hand: the run prints the commands and waits",
    "cordon": "cordon while claims are recreated",
    "hook": "run {0} for {1}",
    "heal": "heal: recreate empty, its peers fill it",
    "discard": "discard: recreate empty, its data is lost",
    "delete_leftovers": "delete volumes without a claim, and their helper pods, which can't run on the lost node",
    "uncordon": "uncordon the nodes that an earlier run cordoned",
    "add_endpoints": "add the API server of {0} to kubeadm's ClusterStatus",
    "remove_endpoints": "remove the API server of {0} from kubeadm's ClusterStatus",
    "join_at": "let K3s of {0} join at {1} from its next start on, not at {2}",
}
_KEPT = re.compile(r"# format (\d{1,9})(?:, release (\S+))?")

_SECRET = re.compile(r"pass|secret|token|key", re.IGNORECASE)
_CHANGED = "[PLAN_CHANGED] The current plan is {now}, not the approved {wanted}{why}. {remedy}"
_LOOK = "Look at it with inspect_master, and run the command at its end. Nothing was changed."
_UNASKED = (
    "[CONSENT_MISSING] The plan {0} has not been approved, and there is no terminal to ask at. Look at it with inspect_master and run the command at its end "
    "(-e replace_master_plan=ID), or do not set replace_master_confirm=true where no one can answer. Nothing was changed."
)
_BY_ID = "To carry out a plan that you have seen, and no other, give its ID, which inspect_master shows: -e replace_master_plan=ID."
WILL_ASK = "You will be asked once, when the plan is known and before anything is changed."
WILL_NOT_ASK = "There is no terminal, so no one will be asked before the plan is carried out. " + _BY_ID
_NOT_ASKED = "No one was asked before the plan {0} was carried out: there was no terminal. " + _BY_ID
# These sentences are written for this playbook.
REPLACE_MASTER = "replace_master"
_DECLINED = "[CONSENT_MISSING] The plan {0} was not approved. Nothing was changed."


@dataclasses.dataclass(frozen=True)
class Decision:
    """`consent` is the ID of the plan that was agreed to; `ask`: a person must be asked; `refusal` is empty unless it is refused, `difference` its lines.

    `unasked` is the report's warning about a plan that was carried out unasked.
    """

    consent: str = ""
    ask: bool = False
    refusal: str = ""
    difference: t.Tuple[str, ...] = ()
    unasked: str = ""


def acts(plan: Plan) -> t.Iterator[str]:
    """Yield a line for everything that the plan acts on, in its order: what the ID covers and a difference shows.

    It omits objects that the plan only waits for. The lines are made from data in words that never change, see _COVERED.
    """
    if plan.lost:
        yield f"lost {plan.lost.name} [{plan.lost.uid or 'no Node'}], member {plan.member_id or 'none'}, machine {plan.lost.machine_id or 'unknown'}"
    yield f"replacement {plan.replacement.host} as {plan.replacement.name} ({plan.replacement.ip}), machine {plan.joining.get('machine_id') or 'unknown'}"
    if plan.reset:
        yield f"join: reset {plan.replacement.host}, on which a join was interrupted"
    for step in plan.steps:
        if step.known_as[:1] == ("",):
            continue
        yield f"{step.phase}: {_covered(step)}"
        # The API's order has no meaning.
        yield from sorted("  " + _object(ref) for ref in (() if step.waits else step.objects))
    for recovery in plan.recovery:
        for name in recovery.given_up:
            yield f"stateful_recovery: give up the object {name}"
        if recovery.accept_unproven:
            yield f"stateful_recovery: lose what is not proven readable of {recovery.group}"
        for number, batch in enumerate(recovery.batches, start=1):
            for claim in batch:
                yield f"stateful_recovery: {recovery.group} batch {number}: {_claim(claim)}"


def _covered(step: Step) -> str:
    name, *values = step.known_as or (step.act,)
    words = _COVERED.get(name, name)
    # Values without a placeholder were added later, and are covered too.
    return " ".join((words.format(*values) if values else words, *values[words.count("{") :]))


def _object(ref: ObjectRef) -> str:
    return f"{ref.kind} {ref.namespace + '/' if ref.namespace else ''}{ref.name} [{ref.uid}]"


def _claim(claim: ClaimPlan) -> str:
    owner = f"{claim.owner.kind} {claim.owner.name} [{claim.owner.uid}]" if claim.owner else "nothing"
    tasks = " by " + claim.tasks if claim.tasks else ""
    volume = f"{claim.pv_name} [{claim.pv_uid}] {claim.reclaim_policy}"
    return f"{claim.policy}{tasks} {claim.namespace}/{claim.name} [{claim.uid}] of {owner}, volume {volume}".rstrip()


def identifier(lines: t.Iterable[str]) -> str:
    """The ID of a plan with these acts: 12 hexadecimal digits, equal for equal acts."""
    return hashlib.sha256("\n".join(lines).encode()).hexdigest()[:12]


def kept(plan: Plan) -> str:
    """The plan as stored on the controller: a line with its format, then its acts."""
    mark = _stored.marked(_stored.PLAN, {})
    return "".join(line + "\n" for line in ("# format {format}, release {release}".format(**mark), *plan.acts))


def known(text: str, wanted: str) -> t.Tuple[t.Optional[t.List[str]], str]:
    """The acts of the plan `wanted`, None if the kept text is not that plan; and the release to use if a newer one kept it."""
    lines = text.split("\n")[:-1]
    mark = _KEPT.fullmatch(lines[0]) if lines else None
    # A file without a format line is from the first release that kept plans.
    if mark:
        newer = _stored.newer(_stored.PLAN, int(mark.group(1)), mark.group(2))
        if newer:
            return None, newer
        del lines[0]
    return (lines if identifier(lines) == wanted.lower() else None), ""


def decide(plan: Plan, *, acting: bool, wanted: str = "", confirm: bool = True, known: t.Optional[t.Sequence[str]] = None, newer: str = "") -> Decision:
    """Decide whether the plan may be carried out.

    `wanted` is the ID that the operator gave and `known` the acts of that plan, if this machine has them; `newer` is the release to use if a newer one showed
    it. `confirm`: without an ID, a person is asked. A run without an acting phase needs no consent.
    """
    if not acting or plan.state not in ("needed", "resume"):
        return Decision()
    if wanted and wanted.lower() != plan.id:
        if known is None:
            why = ", and this machine does not know what was in that plan"
            if newer:
                why = f"; that plan was shown by a newer release than {_stored.RELEASE}: carry it out with {newer}"
            return Decision(refusal=_CHANGED.format(now=plan.id, wanted=wanted, why=why, remedy=_LOOK))
        difference = tuple(line for line in difflib.unified_diff(list(known), list(plan.acts), lineterm="", n=1) if not line.startswith(("---", "+++", "@@")))
        why = "; the changes are listed above"
        return Decision(
            refusal=_CHANGED.format(now=plan.id, wanted=wanted, why=why, remedy=_LOOK),
            difference=(f"Changed since the plan {wanted} (- then, + now):", *difference),
        )
    if wanted or not confirm:
        return Decision(consent=plan.id)
    return Decision(ask=True)


def answered(plan: Plan, answer: t.Optional[str], *, unattended: bool = False) -> Decision:
    """The decision after asking a person. The answer None means that there was no terminal, which is consent if the run may be `unattended`."""
    if answer is None and unattended:
        return Decision(consent=plan.id, unasked=_NOT_ASKED.format(plan.id))
    if answer is None:
        return Decision(refusal=_UNASKED.format(plan.id))
    if answer.strip().lower() == "yes":
        return Decision(consent=plan.id)
    return Decision(refusal=_DECLINED.format(plan.id))


def as_said_by(playbook: str, text: str) -> str:
    """A refusal in terms of another playbook, which shows its plan with --check."""
    if playbook == REPLACE_MASTER:
        return text
    return (
        text.replace("with inspect_master", f"by {playbook} --check")
        .replace("which inspect_master shows", "which --check shows")
        .replace(REPLACE_MASTER + "_", playbook + "_")
        .replace("run the command at its end", "run again with the ID that it shows")
    )


def command(argv: t.Sequence[str], *, inventory: t.Sequence[str], lost: str, plan_id: str) -> str:
    """The command that carries out this plan and no other, made from the one (`argv`) that looked at it.

    It omits values that look like secrets, which the operator must fill in again. Where `argv` is no run of inspect_master, the command is made of
    `inventory` and `lost`.
    """
    words = []
    seen = False
    rest = iter(argv[1:])
    for word in rest:
        if posixpath.basename(word) in ("inspect_master.yml", "inspect_master.yaml"):
            seen, word = True, word.replace("inspect_master.y", "replace_master.y")
        elif word == "cloudpods.ha.inspect_master":
            seen, word = True, "cloudpods.ha.replace_master"
        elif word in ("-C", "--check"):
            continue
        elif word in ("-e", "--extra-vars"):
            value = next(rest, "")
            if not value.startswith("replace_master_plan="):
                words += [word, _without_secret(value)]
            continue
        elif word.startswith("--extra-vars=") or (word.startswith("-e") and not word.startswith("--")):
            value = word[len("--extra-vars=") :] if word.startswith("--") else word[2:]
            if not value.startswith("replace_master_plan="):
                words += ["-e", _without_secret(value)]
            continue
        words.append(word)
    if not seen:
        sources = [part for source in inventory for part in ("-i", source)]
        words = ["cloudpods.ha.replace_master", *sources, "-e", "replace_master_lost=" + lost]
    return " ".join(shlex.quote(word) for word in ("ansible-playbook", *words, "-e", "replace_master_plan=" + plan_id))


def _without_secret(value: str) -> str:
    """Extra variables with '...' for the value of each that looks like a secret; a file is only named."""
    if value.startswith("@"):
        return value
    if value.lstrip().startswith(("{", "[")):
        return "..." if _SECRET.search(value) else value
    name, equals, _rest = value.partition("=")
    return name + equals + "..." if _SECRET.search(name) else value if not _SECRET.search(value) else "..."
