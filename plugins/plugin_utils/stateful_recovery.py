"""Recovers the claims of a lost node on its replacement: round by round, each MinIO checked before its drives are replaced and proven whole at the end."""
# Copyright (c) the cloudpods.ha authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import dataclasses
import os
import time
import typing as t
from dataclasses import dataclass, field

from ansible_collections.cloudpods.ha.plugins.module_utils._errors import HaError, Unsafe
from ansible_collections.cloudpods.ha.plugins.module_utils._format import DONE, qualified
from ansible_collections.cloudpods.ha.plugins.module_utils._format import waiting as waiting_line
from ansible_collections.cloudpods.ha.plugins.module_utils._former import minio as former
from ansible_collections.cloudpods.ha.plugins.module_utils._k8s.client import KubeApi, connect
from ansible_collections.cloudpods.ha.plugins.module_utils._k8s.cordon import cordon_others, uncordon
from ansible_collections.cloudpods.ha.plugins.module_utils._minio import reading
from ansible_collections.cloudpods.ha.plugins.module_utils._minio.pure import waiting
from ansible_collections.cloudpods.ha.plugins.module_utils._minio.pure.waiting import Limits as HealLimits
from ansible_collections.cloudpods.ha.plugins.module_utils._minio.pure.waiting import observed
from ansible_collections.cloudpods.ha.plugins.module_utils._models.json import Json
from ansible_collections.cloudpods.ha.plugins.module_utils._recovery import lost_claim as client
from ansible_collections.cloudpods.ha.plugins.module_utils._recovery.advance import advance
from ansible_collections.cloudpods.ha.plugins.module_utils._recovery.cleanup import clear
from ansible_collections.cloudpods.ha.plugins.module_utils._recovery.pure import verdicts
from ansible_collections.cloudpods.ha.plugins.module_utils._wait import Wait, Waited, wait
from ansible_collections.cloudpods.ha.plugins.plugin_utils.phase import Phase

# Seconds for which claims are brought forward between two lines, and between two reads of a MinIO.
_TURN, _PAUSE = 5, 10
# Of a MinIO's result, what the report keeps.
_REPORTED = ("deployment_id", "sets", "converged", "false_412", "buckets", "fewer", "readback", "scan", "proof")
# What is asked of a MinIO where nothing else is said: its state.
_STATE: Json = {name: option.get("default") for options in (former.INFO, former.INFO_ONE) for name, option in options.items()}


@dataclass(frozen=True)
class Limits:
    """The options of the role stateful_recovery, which documents them, without its name."""

    timeout: int
    delay: int
    gate_timeout: int
    heal_timeout: int
    heal_delay: int
    heal_stall: int
    stale_peer_timeout: int
    settle: int
    false_412_timeout: int
    readback_objects: int
    readback_bytes: int
    scan_objects: int
    scan_timeout: int
    leftovers_timeout: int


@dataclass
class Progress:
    """What this run has done so far. It goes through the role while the tasks of a hook run; a later run begins without it."""

    round: int = 0
    # Whether the claims of this round are recreated, and whose hooks have run.
    recreated: bool = False
    hooked: t.List[str] = field(default_factory=list)
    # The UIDs of the claims that were not recovered when the run began.
    pending: t.List[str] = field(default_factory=list)
    # The contents of each MinIO before the first run, by group: a later count would miss objects that a failed run lost.
    minio: Json = field(default_factory=dict)
    proofs: Json = field(default_factory=dict)
    claims: t.List[Json] = field(default_factory=list)
    waits: t.List[Json] = field(default_factory=list)
    cordoned: t.List[str] = field(default_factory=list)
    removed_volumes: t.List[str] = field(default_factory=list)
    removed_pods: t.List[str] = field(default_factory=list)


class StatefulRecovery(Phase):
    """The recovery until all claims are recovered, or until a hook has to run."""

    ACTS = "stateful_recovery"
    OPTIONS: t.ClassVar[Json] = {
        **{item.name: {"type": item.type, "required": True} for item in dataclasses.fields(Limits)},
        "progress": {"type": "dict", "required": True},
    }

    def carry_out(self) -> Json:
        progress = self.options["progress"]
        limits = Limits(**{item.name: self.options[item.name] for item in dataclasses.fields(Limits)})
        minios = Minios(lambda: connect(self.connection["kubeconfig"], check_mode=True), self.show)
        recovery = Recovery(self.connect(), minios, self.plan, limits, Progress(**progress), self.show)
        try:
            if not progress:
                recovery.check(dry=self.dry)
            hook = None if self.dry else recovery.recover()
        finally:
            self.changed = recovery.changed
        return {"changed": recovery.changed, "hook": hook or {}, "progress": dataclasses.asdict(recovery.progress), "result": recovery.result}


class Uncordon(Phase):
    """The end of the cordons that a recovery made, also a killed one."""

    def carry_out(self) -> Json:
        names = uncordon(self.connect(), lost=self.plan["lost"]["name"])
        return {"changed": bool(names), "uncordoned": names}


class Refused(HaError):
    """The refusals of one claim or several."""

    def __init__(self, claims: t.Iterable[Json]) -> None:
        named = [(qualified(item["claim"]["namespace"], item["claim"]["name"]), item) for item in claims]
        self._refusals = [Unsafe(item["code"], f"{name}: {item['observed']}", item["remedy"]) for name, item in named]
        super().__init__(" ".join(map(str, self._refusals)))

    def result(self) -> Json:
        return {**super().result(), "refusals": [refusal for item in self._refusals for refusal in item.result()["refusals"]]}


class Minios:
    """Asks each MinIO over its own connection, and shows the progress of long checks."""

    def __init__(self, connection: t.Callable[[], KubeApi], show: t.Callable[[str], t.Any]) -> None:
        self._connection, self._show = connection, show

    def read(self, deployments: t.Sequence[Json], **asked: t.Any) -> Json:
        """As module minio_health_info: {deployments, msg}, in the order of `deployments`."""
        start = shown = time.monotonic()

        def show(line: str) -> None:
            nonlocal shown
            now = time.monotonic()
            if now - shown >= _PAUSE:
                shown = now
                self._show(waiting_line("the objects to be checked", now - start, observed=line))

        return reading.read(self._connection, {**_STATE, **asked, "deployments": deployments}, show)

    def heal(self, deployment: Json, **asked: t.Any) -> Json:
        """As module minio_heal. Raises HaError."""
        return reading.heal(self._connection(), {**_STATE, **asked, **deployment, "check_mode": False})


class Recovery:
    """The recovery of the claims of a plan."""

    def __init__(self, api: KubeApi, minios: Minios, plan: Json, limits: Limits, progress: Progress, show: t.Callable[[str], t.Any]) -> None:
        self.api, self.minios, self.plan, self.limits, self.progress, self.show = api, minios, plan, limits, progress, show
        self.changed = False
        self.result: Json = {}
        self._lost = client.lost_from(plan["lost"])
        self._claims = [claim for group in plan.get("recovery") or [] for batch in group["batches"] for claim in batch]

    def check(self, *, dry: bool) -> None:
        """Find the next act for each claim, before the first change. Raises HaError if a claim can't be recovered as planned.

        In a `dry` run the lost Node is still there, which refuses nothing.
        """
        reason = verdicts.recoverable(self.plan)
        absent = [claim["tasks"] for claim in self._claims if claim["policy"] == "hook" and not os.path.isfile(claim["tasks"])]
        if absent:
            reason = reason or f"These files of the policy hook do not exist on the controller: {', '.join(absent)}."
        if reason:
            raise HaError(reason)
        self.progress.minio = dict((self.plan.get("journal") or {}).get("minio") or {})
        found = self._advance(self._claims, "done", dry=True, too_early=dry)
        for claim in _hooks(self._claims):
            seen = client.recovered(self.api, claim)
            found.append({"done": seen["ok"], "msg": seen["msg"], "claim": {"old_uid": claim["uid"]}})
        self.progress.pending = [item["claim"]["old_uid"] for item in found if not item["done"]]
        if dry:
            for item in found:
                self.show(item["msg"])

    def recover(self) -> t.Optional[Json]:
        """Recover the claims, and prove it. Returns the claim whose hook has to run before the next call; None when all is done. Raises HaError."""
        progress, lost = self.progress, self.plan["lost"]["name"]
        for number, now in enumerate(verdicts.rounds(self.plan)):
            if number < progress.round:
                continue
            if not progress.recreated:
                self._check_minios(now["minios"])
                if {claim["uid"] for claim in now["claims"]} & set(progress.pending):
                    names = cordon_others(self.api, replacement=self.plan["replacement"]["name"], lost=lost)
                    progress.cordoned += [name for name in names if name not in progress.cordoned]
                    self._did("cordoned {0} until the new pods are scheduled", names)
                # All of them before the first wait: a pod with several claims is scheduled only when the last one is recreated.
                self._advance(now["claims"], "recreated")
                progress.recreated = True
            for claim in _hooks(now["claims"]):
                if claim["uid"] not in progress.hooked and client.recovered(self.api, claim)["lost"]:
                    progress.hooked.append(claim["uid"])
                    return claim
            self._finish(now["claims"])
            # An evicted pod can only return to the node of its volume, and a heal takes hours.
            self._did("uncordoned {0}", uncordon(self.api, lost=lost))
            # Only the last round needs two readings that agree: the check of the next round reads everything again.
            self._heal(now["minios"], readings=2 if now["last"] else 1)
            progress.round, progress.recreated = number + 1, False
        self._remove_leftovers()
        minios = self._prove(verdicts.minios(self.plan))
        # The provisioner may have been about to make one more pod.
        left = self._remove_leftovers()
        self.result = {
            "claims": progress.claims,
            "minio": minios,
            "removed_volumes": progress.removed_volumes,
            "kept_volumes": left["volumes"],
            "removed_helper_pods": progress.removed_pods,
            "waits": progress.waits,
            "cordoned": progress.cordoned,
        }
        return None

    def _did(self, what: str, names: t.Sequence[str]) -> None:
        if names:
            self.changed = True
            self.show(DONE + what.format(", ".join(names)))

    def _wait(self, awaited: Wait, look: t.Callable[[], t.Tuple[bool, str]]) -> Waited:
        """Wait for a state. An API server that is away for a moment is asked again."""

        def patiently() -> t.Tuple[bool, str]:
            try:
                return look()
            except HaError as exc:
                return False, str(exc)

        return wait(awaited, patiently, self.show)

    def _advance(self, claims: t.Sequence[Json], goal: str, *, dry: bool = False, too_early: bool = False) -> t.List[Json]:
        """Bring the claims without a hook to the goal, `recreated` or `done`. Returns their last states. Raises HaError."""
        asked = {"lost_node": self.plan["lost"], "replacement": self.plan["replacement"]["name"]}
        targets = [client.target_from(claim, asked) for claim in claims if claim["policy"] != "hook"]
        found: Json = {}

        def look() -> t.Tuple[bool, str]:
            found.clear()
            found.update(advance(self.api, targets, goal=goal, seconds=_TURN, check_mode=dry))
            self.changed = self.changed or (found["changed"] and not dry)
            return found["ended"], found["msg"]

        awaited = Wait("the new volumes and pods of " + _names(claims), "20 to 40 s", limit=self.limits.timeout, delay=self.limits.delay)
        waited = self._wait(awaited, look)
        if not waited.ready:
            raise HaError(waited.observed)
        refused = [item for item in found["claims"] if item["action"] == "refuse" and not (too_early and item["too_early"])]
        if refused:
            raise Refused(refused)
        if goal == "done" and not dry:
            self.progress.waits += waited.entry("the new pods of " + _names(claims))
        return list(found["claims"])

    def _finish(self, claims: t.Sequence[Json]) -> None:
        """Wait until each claim is bound and its pod is Ready on the replacement; or, for one with a hook, until that has recovered it."""
        recovered = self._advance(claims, "done")
        for claim in _hooks(claims):
            seen: Json = {}

            def look(claim: Json = claim, seen: Json = seen) -> t.Tuple[bool, str]:
                seen.update(client.recovered(self.api, claim))
                return seen["ok"], seen["msg"]

            waited = self._wait(Wait("the claim of a hook, " + claim["name"], limit=self.limits.timeout, delay=self.limits.delay), look)
            if not waited.ready:
                raise HaError(waited.observed)
            recovered.append(seen)
        for item in recovered:
            self.show(DONE + item["msg"])
        self.progress.claims += [item["claim"] for item in recovered]

    def _check_minios(self, minios: t.Sequence[Json]) -> None:
        """Raise HaError unless a drive of each MinIO may be replaced now: the others are healthy, and every object is proven readable from them.

        The drives of the round before may have healed incompletely, and what the remaining ones hold may have changed.
        """
        if not minios:
            return
        verdict = self._judge(minios)
        if verdict["healing"]:
            # An earlier run began it.
            self._heal(verdict["healing"], wait_for="healed")
            verdict = self._judge(minios)
        if not verdict["ok"]:
            raise HaError(verdict["reason"])
        self.progress.minio = verdict["known"]
        self.progress.proofs.update(verdict["proofs"])

    def _judge(self, minios: t.Sequence[Json]) -> Json:
        verdict: Json = {}
        known, pending = self.progress.minio, self.progress.pending

        def look() -> t.Tuple[bool, str]:
            asked = verdicts.deployments(minios, known, "replaceable", pending)
            answer = self.minios.read(asked, gate_only=True, scan_max_objects=self.limits.scan_objects, scan_timeout=self.limits.scan_timeout)
            verdict.update(verdicts.replaceable(minios, answer, known, pending))
            return verdict["decided"], observed(verdict["reason"])

        self._wait(Wait(f"{_groups(minios)} to answer", "a few seconds", limit=self.limits.gate_timeout, delay=_PAUSE), look)
        return verdict

    def _heal(self, minios: t.Sequence[Json], *, wait_for: str = "whole", readings: int = 2) -> None:
        """Wait until the drives of these MinIOs have healed, all at the same time. Raises HaError when one will not heal by waiting."""
        if not minios:
            return
        limits = HealLimits(self.limits.settle, self.limits.stale_peer_timeout, self.limits.heal_stall)
        awaited = [waiting.Awaited(item) for item in verdicts.deployments(minios, self.progress.minio)]
        start, news = time.monotonic(), ""

        def look() -> t.Tuple[bool, str]:
            nonlocal awaited, news
            answer = self.minios.read([dict(item.asked) for item in waiting.pending(awaited)], readings=readings, interval=3, settle_seconds=self.limits.settle)
            awaited = waiting.judged(awaited, answer, now=time.monotonic() - start, limits=limits, wait_for=wait_for)
            news = "; ".join(item.line for item in awaited if item.line) or news
            return not waiting.pending(awaited) or bool(waiting.failure(awaited)), news

        waited = self._wait(Wait(f"{_groups(minios)} to heal", limit=self.limits.heal_timeout, delay=self.limits.heal_delay), look)
        failure = waiting.failure(awaited if waited.ready else waiting.expired(awaited))
        if failure:
            raise HaError(failure)
        self.progress.waits += waited.entry("the heal of " + _groups(minios))

    def _prove(self, minios: t.Sequence[Json]) -> t.List[Json]:
        """Prove that each MinIO is whole and has lost no object, and let it heal what its own heal left out. Returns what the report keeps of each."""
        if not minios:
            return []
        counted = self._count(minios)
        lacking = 0
        for minio, found in zip(verdicts.deployments(minios, self.progress.minio), counted):
            if not found["recovered"]["ok"] and found["proof"]["ok"] and found["proof"]["incomplete_count"]:
                # MinIO of 2021 reports the heal of a new drive as done although objects failed, and never heals keys that end in a slash.
                healed = self.minios.heal(
                    minio, settle_seconds=self.limits.settle, scan_max_objects=self.limits.scan_objects, scan_timeout=self.limits.scan_timeout
                )
                lacking += healed.get("lacking_count", 0)
                self.changed = self.changed or healed["changed"]
        if lacking:
            counted = self._count(minios)
        reported = []
        for minio, found in zip(minios, counted):
            group = minio["group"]
            if not found["recovered"]["ok"]:
                raise HaError(f"{group} is not recovered: {found['recovered']['reason']}")
            self.show(f"{DONE}{found['msg']}; {found['readback']['objects']} objects read back")
            before = {"buckets_before": self.progress.minio[group]["buckets"], "proof_before": self.progress.proofs.get(group, {})}
            reported.append({"group": group, "fewer": [], **{key: found[key] for key in _REPORTED if key in found}, **before})
        return reported

    def _count(self, minios: t.Sequence[Json]) -> t.List[Json]:
        """Count the objects on all drives, and read the newest ones back. A MinIO that does not answer for a moment is asked again."""
        answer: Json = {}

        def look() -> t.Tuple[bool, str]:
            answer.update(
                self.minios.read(
                    verdicts.deployments(minios, self.progress.minio, "recovered"),
                    settle_seconds=self.limits.settle,
                    readback_max_objects=self.limits.readback_objects,
                    readback_max_bytes=self.limits.readback_bytes,
                    scan=True,
                    scan_max_objects=self.limits.scan_objects,
                    scan_timeout=self.limits.scan_timeout,
                )
            )
            return not any(item["error"] for item in answer["deployments"]), answer["msg"]

        waited = self._wait(Wait(f"{_groups(minios)} to be read after the heal", limit=self.limits.false_412_timeout, delay=_PAUSE), look)
        if not waited.ready:
            raise HaError(f"{_groups(minios)} could not be read after the heal: {waited.observed}. Run again once it answers.")
        return list(answer["deployments"])

    def _remove_leftovers(self) -> Json:
        """Remove the old volumes, and the provisioner's pods that wait on the lost node. Raises HaError while a volume is held."""
        found: Json = {}

        def look() -> t.Tuple[bool, str]:
            found.update(clear(self.api, lost=self._lost, claims=self._claims + self.plan["leftovers"], seconds=0, delay=self.limits.delay))
            for removed, kept in ((found["removed_volumes"], self.progress.removed_volumes), (found["removed_pods"], self.progress.removed_pods)):
                kept += [name for name in removed if name not in kept]
                self.changed = self.changed or bool(removed)
            return not found["held"], found["msg"]

        waited = self._wait(Wait("the old volumes to go", "10 to 30 s", limit=self.limits.leftovers_timeout, delay=self.limits.delay), look)
        if not waited.ready:
            raise HaError(f"Volumes of {self._lost.name} still exist: {waited.observed}. Find out what holds them, then run again.")
        return found


def _hooks(claims: t.Iterable[Json]) -> t.List[Json]:
    return [claim for claim in claims if claim["policy"] == "hook"]


def _names(claims: t.Iterable[Json]) -> str:
    return ", ".join(claim["name"] for claim in claims)


def _groups(minios: t.Iterable[Json]) -> str:
    return ", ".join(minio["group"] for minio in minios)
