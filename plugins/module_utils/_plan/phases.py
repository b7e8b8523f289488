"""The phases of a replacement: their order, the phases of a plan, their selection by tags, and the permission to act."""
# Copyright (c) the cloudpods.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import dataclasses
import difflib
import typing as t

from ansible_collections.cloudpods.ha.plugins.module_utils._distributions import PROVIDERS
from ansible_collections.cloudpods.ha.plugins.module_utils._etcd.pure.snapshot_verdict import made_for
from ansible_collections.cloudpods.ha.plugins.module_utils._models.json import Json
from ansible_collections.cloudpods.ha.plugins.module_utils._models.plan import Phase

PREPARE = Phase("prepare", role="join", entry="prepare")
BACKUP = Phase("backup", locks=True)
ETCD_CLEANUP = Phase("etcd_cleanup", acts=True)
NODE_REMOVAL = Phase("node_removal", acts=True)
VIP = Phase("vip", acts=True)
JOIN = Phase("join", acts=True)
STATEFUL_RECOVERY = Phase("stateful_recovery", acts=True)
VOLUME_MOVE = Phase("volume_move", acts=True)
# Of a master that leaves while it lives.
RETIRE = Phase("retire", entry="leave", acts=True)
VERIFY = Phase("verify", closes=True)
REPORT = Phase("report")
# Runs only with its tag: writes ocboot's configuration and stops.
OCBOOT = Phase("ocboot", role="ocboot_config")

# Ansible's own tags.
_EVERYTHING = frozenset(("all", "tagged"))
_OF_ANSIBLE = frozenset(("all", "always", "never", "tagged", "untagged"))
# The playbook inspect_master, with which every run begins.
DISCOVERY = "discovery"


def ordered(provider: str) -> t.Tuple[Phase, ...]:
    """Every phase in its order.

    With kubeadm, the member is removed before the Node. K3s removes it automatically after the Node; a member that stays is removed then.
    """
    removals = (ETCD_CLEANUP, NODE_REMOVAL)
    if PROVIDERS[provider].deletes_member:
        removals = (NODE_REMOVAL, ETCD_CLEANUP)
    return (PREPARE, BACKUP, *removals, VIP, JOIN, VOLUME_MOVE, STATEFUL_RECOVERY, VERIFY, REPORT)


def of_leaving() -> t.Tuple[Phase, ...]:
    """Every phase in its order where the master still lives: the new one joins first, and the old one goes last.

    Its Node is drained while its kubelet can end pods. With K3s that ends with the etcd member.
    """
    return (PREPARE, BACKUP, JOIN, VOLUME_MOVE, VIP, NODE_REMOVAL, ETCD_CLEANUP, RETIRE, VERIFY, REPORT)


def held(provider: str, steps: t.Collection[str], *, refused: bool, leaving: bool = False) -> t.Tuple[Phase, ...]:
    """The phases of a plan: those with a step, and the phases that make them safe and verify them.

    A refused plan has none. A plan without steps is only verified again.
    """
    order = of_leaving() if leaving else ordered(provider)
    if refused:
        return ()
    if not steps:
        return (dataclasses.replace(VERIFY, closes=False, locks=False),)
    wanted = {*steps, VERIFY.name, REPORT.name}
    if {JOIN.name, VOLUME_MOVE.name} & set(steps):
        wanted.add(PREPARE.name)
    if any(phase.acts and phase.name in steps for phase in order):
        wanted.add(BACKUP.name)
    return tuple(phase for phase in order if phase.name in wanted)


def own_tags(
    run_tags: t.Collection[str],
    skip_tags: t.Collection[str],
    *,
    imported: t.Collection[str] = (),
    elsewhere: t.Callable[[], t.Optional[t.Collection[str]]] = lambda: None,
) -> t.Tuple[t.List[str], t.List[str]]:
    """What a run's tags mean for the phases, as (run_tags, skip_tags) for `choose`.

    A site's playbook may import ours: `imported` are the tags that it gives to the import, `elsewhere` finds those of its own plays, None without such plays.
    A tag of the import stands for all phases, one of the site's own for none of them. A tag that looks like a misspelt phase is kept, and refused.
    """
    known = _known()
    run, given = set(run_tags), (set(imported) - known) | ({"never"} & set(imported))
    others = elsewhere() if {*run_tags, *skip_tags} - known - given else None
    if "never" in given:
        run -= _EVERYTHING
    if run & given:
        run = (run - given) | {"all"}
    if others is not None:
        run -= {tag for tag in run - known if tag in others or not _is_slip(tag)}
    return sorted(run), sorted(set(skip_tags) - (set(others or ()) - known))


def _known() -> t.Set[str]:
    return {phase.name for phase in (*ordered("kubeadm"), *of_leaving())} | {OCBOOT.name, DISCOVERY} | _OF_ANSIBLE


def _is_slip(tag: str) -> bool:
    return bool(difflib.get_close_matches(tag, _known()))


def acting(run_tags: t.Collection[str], skip_tags: t.Collection[str]) -> bool:
    """Whether the tags allow any acting phase, whatever the plan."""
    phases = {phase.name for phase in (*ordered("kubeadm"), *of_leaving()) if phase.acts}
    return bool((phases if _EVERYTHING & set(run_tags) else phases & set(run_tags)) - set(skip_tags))


@dataclasses.dataclass(frozen=True)
class Choice:
    """The phases to run now, or the reason why none may run."""

    phases: t.Tuple[Phase, ...] = ()
    refusal: str = ""


def choose(
    state: str, phases: t.Sequence[Phase], refused_text: str, *, run_tags: t.Collection[str], skip_tags: t.Collection[str] = (), check_mode: bool = False
) -> Choice:
    """Choose the phases of a plan by tags.

    An acting phase always includes preparation and backup.
    """
    known = _known()
    # Tools skip tags of their own, which are ignored. A misspelt --skip-tags would run a phase that the user meant to skip, so it is refused.
    slips = {tag for tag in set(skip_tags) - known if _is_slip(tag)}
    unknown = sorted((set(run_tags) - known) | slips)
    if unknown:
        names = ", ".join(sorted(known - _OF_ANSIBLE))
        return Choice(refusal=f"The tag {', '.join(unknown)} does not exist. The tags are: {names}. Nothing was changed.")
    everything = bool(_EVERYTHING & set(run_tags))
    asked = (known - {OCBOOT.name} if everything else set(run_tags)) - set(skip_tags)
    if state == "refused" and asked - _OF_ANSIBLE - {DISCOVERY}:
        return Choice(refusal=refused_text)
    if check_mode or state == "refused":
        return Choice()
    acting = any(phase.acts and phase.name in asked for phase in phases)
    acts = [phase.name for phase in phases if phase.acts]
    wanted = [name for name in acts if name in asked]
    if RETIRE.name in acts and wanted != acts[: len(wanted)]:
        # Each phase relies on those before it: that the replacement votes, that the volumes are copied.
        left_out = next(name for name in acts if name not in asked)
        return Choice(refusal=f"The master still lives, and no phase after {left_out} may run without it: {', '.join(acts)}. Nothing was changed.")
    chosen = [phase for phase in phases if phase.name in asked or (acting and phase.name in (PREPARE.name, BACKUP.name))]
    if OCBOOT.name in asked:
        chosen.insert(0, OCBOOT)
    return Choice(phases=tuple(chosen))


def permit(plan: Json, phase: str, backup: Json) -> str:
    """Why a role must not act in a phase now; empty if it may.

    `plan` is the fact `discovery_plan` with the ID that was agreed to as `consent`, `backup` the result of the role backup, of this or an earlier run of the
    same replacement.
    """
    if plan.get("state") not in ("needed", "resume"):
        return plan.get("refused_text") or f"The plan does not allow {phase}: its state is {plan.get('state') or 'unknown'}."
    if phase not in [item.get("name") for item in plan.get("phases") or []]:
        return f"The plan {plan.get('id')} has no step in the phase {phase}."
    if not plan.get("id") or plan.get("consent") != plan.get("id"):
        return f"[CONSENT_MISSING] The plan {plan.get('id')} has not been approved, so nothing is changed."
    if plan.get("id") == VIP.name == phase:
        # The role vip, used alone, changes only a manifest, of which it keeps a copy. It needs no backup of etcd.
        return ""
    lost = plan.get("lost") or {}
    if not backup.get("sha256") or not backup.get("controller_path"):
        return "There is no proven backup, so nothing is changed. Run with --tags backup first, or the role backup before this one."
    if not made_for(backup, lost):
        return f"The backup {backup['controller_path']} was not made for {lost.get('name')}."
    return ""
