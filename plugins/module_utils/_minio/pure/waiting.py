"""Tracks a wait for healing MinIOs with common polls: what is new, whether waiting still makes sense, and how the wait for each ended. Pure.

A poll is the result of minio_health_info for one deployment. MinIO before 2023 drops the numbers of a heal at its end, and later releases restart an
incomplete heal and drop those of the previous pass (hazard M3), so this file remembers them.
"""
# Copyright (c) the cloudpods.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import re
import typing as t
from dataclasses import dataclass, field

from ansible_collections.cloudpods.ha.plugins.module_utils._format import duration, human, qualified
from ansible_collections.cloudpods.ha.plugins.module_utils._minio.pure.findings import REPAIR
from ansible_collections.cloudpods.ha.plugins.module_utils._minio.pure.info import host_of
from ansible_collections.cloudpods.ha.plugins.module_utils._models.json import Json

# How the wait for a MinIO stands, or ended.
WAIT, SETTLED, HEALED, FAILED, TIMEOUT = "wait", "settled", "healed", "hopeless", "timeout"
# Codes that no wait changes.
HOPELESS = ("heal_failed", "deployment_ids_differ", "other_deployment", "standalone")
# Report a stalled heal after this many seconds. MinIO updates its numbers once a minute.
_STILL = 60


@dataclass(frozen=True)
class Limits:
    """Seconds until the wait gives up on a drive that its server refuses (`settle`), on a stale peer, and on failing polls or a heal with failures and
    no progress (`heal_stall`); and between two lines without news (`quiet`)."""

    settle: int = 20
    stale_peer: int = 45
    heal_stall: int = 300
    quiet: int = 30


class Heal(t.NamedTuple):
    """The heal of one drive: its last numbers, the furthest progress of any pass (objects, bytes) and when it was reached, and the most failures of a
    pass."""

    numbers: Json
    best: t.Tuple[int, int]
    moved: float
    failed: t.Tuple[int, int]

    @property
    def troubled(self) -> bool:
        """Whether something failed. MinIO restarts a pass only after failures."""
        return any(self.failed) or bool(self.numbers["retries"])

    def updated(self, numbers: Json, now: float) -> Heal:
        """The heal after another poll. One that restarts without failures is a new heal; without any progress it does not reset the stall timer."""
        new = began(numbers, now)
        if numbers["started"] != self.numbers["started"] and not self.troubled:
            return new if any((*new.best, *self.best)) else new._replace(moved=self.moved)
        best = (max(new.best[0], self.best[0]), max(new.best[1], self.best[1]))
        failed = (max(new.failed[0], self.failed[0]), max(new.failed[1], self.failed[1]))
        return Heal(numbers, best, self.moved if best == self.best else now, failed)


def began(numbers: Json, now: float) -> Heal:
    """A heal at its first poll."""
    done = (numbers["objects_done"] + numbers["objects_skipped"], numbers["bytes_done"])
    return Heal(numbers, done, now, (numbers["objects_failed"], numbers["bytes_failed"]))


@dataclass
class Awaited:
    """One MinIO: the options for its polls (`asked`), the `result` of the last poll, its `line` of news and reasons to give up (`why`), and the
    `outcome` of the wait. Times are seconds since the wait began."""

    asked: t.Mapping[str, t.Any]
    result: Json = field(default_factory=dict)
    line: str = ""
    why: t.Tuple[str, ...] = ()
    outcome: str = WAIT
    polls: int = 0
    waited: float = 0.0
    # Remembered between polls: the heals by endpoint, since when each finding lasts, since when polls fail, the last change of the healed bytes and
    # their rate, and the last line.
    _heals: t.Dict[str, Heal] = field(default_factory=dict)
    _since: t.Dict[t.Tuple[str, str], float] = field(default_factory=dict)
    _blind_since: t.Optional[float] = None
    _mark: t.Optional[t.Tuple[float, int]] = None
    _rate: float = 0.0
    _shown: t.Tuple[t.Any, ...] = ()
    _shown_at: float = 0.0

    @property
    def name(self) -> str:
        """NAMESPACE/NAME."""
        return qualified(self.asked["namespace"], self.asked["name"])

    def judge(self, result: Json, *, now: float, limits: Limits, wait_for: str = "whole") -> None:
        """Judge a poll by the previous ones."""
        self.result, self.line, self.polls, self.waited = result, "", self.polls + 1, now
        error = str(result.get("error") or "")
        if error:
            self._blind_since = now if self._blind_since is None else self._blind_since
            # An unexpected error ends the wait at once.
            if "gate" not in result or "traceback" in result or now - self._blind_since >= limits.heal_stall:
                self.outcome, self.why = FAILED, (error,)
            self._say(f"{self.name}: could not be checked: {error}", ("blind", error), now, limits)
            return
        self._blind_since = None
        findings = [(str(item["code"]), str(item["sentence"])) for item in result["findings"]]
        ended = self._follow(result["drives"], now)
        # These sentences begin with the name of their pod or drive.
        keys = {(code, sentence.split(" ", 1)[0]): sentence for code, sentence in findings}
        keys.update({("silent", drive["endpoint"]): "" for drive in result["drives"] if drive["healing"] and drive["endpoint"] not in self._heals})
        self._since = {key: self._since.get(key, now) for key in keys}
        patience = {
            "root_drive": limits.settle,
            "drive_refused": max(limits.settle, limits.stale_peer),
            "peer_stale": limits.stale_peer,
            "not_initialized": limits.stale_peer,
        }
        lasted = [sentence for key, sentence in keys.items() if now - self._since[key] >= patience.get(key[0], now + 1)]
        stalled = [_stalled(endpoint, heal, now) for endpoint, heal in self._heals.items() if heal.troubled and now - heal.moved >= limits.heal_stall]
        self.why = (*(sentence for code, sentence in findings if code in HOPELESS), *lasted, *ended, *stalled)
        if result["settled"] and not self.why:
            self.outcome, self.line = SETTLED, str(result["msg"])
            return
        if self.why:
            self.outcome = FAILED
        elif wait_for == HEALED and not result["healing"]:
            self.outcome = HEALED
        # Advice is given once a fault persists.
        shown = [(code, observed(sentence) if code in patience and sentence not in lasted else sentence) for code, sentence in findings]
        still = [_still(self.name, endpoint, heal, now) for endpoint, heal in self._heals.items() if now - heal.moved >= _STILL]
        still += [_silent(self.name, key[1], now - since) for key, since in self._since.items() if key[0] == "silent" and now - since >= _STILL]
        line, reached = self._progress(shown)
        self._say("; ".join([f"{self.name}: {line}", *still]), (*reached, *sorted(keys), *sorted(self._heals), len(still)), now, limits)

    def _say(self, line: str, news: t.Tuple[t.Any, ...], now: float, limits: Limits) -> None:
        """Set the line if it has news, or none was shown for a while."""
        if news != self._shown or now - self._shown_at >= limits.quiet:
            self.line, self._shown, self._shown_at = line, news, now

    def _follow(self, drives: t.Sequence[Json], now: float) -> t.List[str]:
        """Update the running heals. Returns a sentence for each that ended with failures which MinIO no longer reports."""
        ended = []
        for drive in drives:
            endpoint, numbers = drive["endpoint"], drive["progress"]
            known = self._heals.get(endpoint)
            if drive["healing"] and numbers:
                self._heals[endpoint] = known.updated(numbers, now) if known else began(numbers, now)
            elif not drive["healing"] and drive["state"] == "ok" and known is not None:
                # If MinIO keeps the numbers after the end, they are final and the module has judged them.
                if not numbers and (known.numbers["objects_failed"] or known.numbers["bytes_failed"]):
                    left = "{objects_failed} objects ({bytes_failed} bytes) failed, {objects_done} were healed".format(**known.numbers)
                    ended.append(f"the heal of {endpoint} ended incomplete: {left}. {REPAIR}, and run again")
                del self._heals[endpoint]
        done = sum(heal.numbers["bytes_done"] for heal in self._heals.values())
        if self._mark is None or done < self._mark[1] or not self._heals:
            self._mark, self._rate = (now, done) if self._heals else None, 0.0
        elif done > self._mark[1] and now > self._mark[0]:
            self._mark, self._rate = (now, done), (done - self._mark[1]) / (now - self._mark[0])
        return ended

    def _progress(self, findings: t.Sequence[t.Tuple[str, str]]) -> t.Tuple[str, t.Tuple[int, ...]]:
        """The state of all heals and the other findings in one line, and the numbers whose change is news."""
        others = "; ".join(sentence for code, sentence in findings if code != "healing")
        if not self._heals:
            return others or "; ".join(sentence for _code, sentence in findings) or "waiting", ()
        numbers = [heal.numbers for heal in self._heals.values()]
        total = {key: sum(item[key] for item in numbers) for key in ("objects_done", "objects_total", "bytes_done", "bytes_total", "objects_failed")}
        again = max(item["retries"] for item in numbers)
        # The total is an estimate from the start, without MinIO's own objects, and may be too low.
        percent = min(99, total["bytes_done"] * 100 // total["bytes_total"]) if total["bytes_total"] else None
        left = total["bytes_total"] - total["bytes_done"]
        parts = [
            f"healing {', '.join(sorted(self._heals))}{'' if percent is None else f' {percent} %'}",
            _of(total["objects_done"], total["objects_total"], str) + " objects",
            _of(total["bytes_done"], total["bytes_total"], human),
            f"{human(self._rate)}/s" if self._rate else "",
            f"about {duration(left / self._rate)} left" if self._rate and left > 0 else "",
            f"{total['objects_failed']} objects failed" if total["objects_failed"] else "",
            f"pass {again + 1}, since objects failed in the previous one" if again else "",
        ]
        reached = total["objects_done"] if percent is None else percent
        return ", ".join(filter(None, parts)) + ("; " + others if others else ""), (reached, total["objects_failed"], again)


def observed(sentence: str) -> str:
    """Only the observation in a sentence, without the advice."""
    return re.split(r"\. (?=[A-Z])|: (?=MinIO does|mount )|; (?=restart)", sentence, maxsplit=1)[0]


def _of(done: int, total: int, show: t.Callable[[int], str]) -> str:
    return f"{show(done)} of {show(max(done, total))}" if total else show(done)


def _still(name: str, endpoint: str, heal: Heal, now: float) -> str:
    """The sentence for a stalled heal. It may continue, since MinIO counts an object only when it is complete."""
    return (
        f"{endpoint} has not moved for {now - heal.moved:.0f} s, at {heal.best[0]} objects and {human(heal.best[1])}. A large object "
        f"counts only when it is complete; {_check(name, endpoint)}"
    )


def _silent(name: str, endpoint: str, seconds: float) -> str:
    """The sentence for a heal without numbers."""
    return f"{endpoint} has been healing for {seconds:.0f} s, and MinIO does not report its progress; {_check(name, endpoint)}"


def _check(name: str, endpoint: str) -> str:
    kubectl, pod = f"kubectl -n {name.partition('/')[0]}", host_of(endpoint)
    return (
        f"see {kubectl} logs {pod} for errors. If the heal stays there, restart only that pod, {kubectl} delete pod {pod}, and wait until it is Ready: "
        "the heal continues"
    )


def _stalled(endpoint: str, heal: Heal, now: float) -> str:
    failed = f"{heal.failed[0]} objects ({heal.failed[1]} bytes) failed" if any(heal.failed) else "objects failed"
    again = f", this is pass {heal.numbers['retries'] + 1}" if heal.numbers["retries"] else ""
    return (
        f"the heal of {endpoint} makes no progress: {failed}{again}, and for {now - heal.moved:.0f} s it has been at {heal.best[0]} "
        f"objects and {human(heal.best[1])}. {REPAIR}, and run again"
    )


def pending(awaited: t.Iterable[Awaited]) -> t.List[Awaited]:
    """The MinIOs whose wait has not ended."""
    return [item for item in awaited if item.outcome == WAIT]


def judged(awaited: t.List[Awaited], answer: Json, *, now: float, limits: Limits, wait_for: str) -> t.List[Awaited]:
    """Apply a poll of the pending ones. `answer` is the result of minio_health_info.

    The result of a module that crashed has no `deployments`, and ends the wait for all.
    """
    error = str(answer.get("msg") or "the check failed")
    waiting = pending(awaited)
    for item in awaited:
        item.line = ""
    for item, result in zip(waiting, answer.get("deployments") or [{"msg": error, "error": error}] * len(waiting)):
        item.judge(result, now=now, limits=limits, wait_for=wait_for)
    return awaited


def expired(awaited: t.List[Awaited]) -> t.List[Awaited]:
    """End the wait for the pending ones, after the time limit."""
    for item in pending(awaited):
        item.outcome = TIMEOUT
    return awaited


def failure(awaited: t.Iterable[Awaited]) -> str:
    """A sentence for each MinIO that will not heal or did not heal in time; empty if there is none."""
    found = []
    for item in awaited:
        if item.outcome == FAILED:
            found.append(f"{item.name}: waiting will not heal this MinIO: {'; '.join(item.why)}")
        elif item.outcome == TIMEOUT:
            state = item.result.get("msg") or "no check succeeded"
            found.append(f"{item.name}: not healed within the time limit of {int(item.waited)} s. {state}. Run again to continue waiting")
    return "; ".join(found)


def ended(awaited: t.Sequence[Awaited], *, dry: bool) -> Json:
    """The result of minio_health: {failed, msg, deployments}. A `dry` run polls once, and fails only if that failed."""
    state = "; ".join(dict.fromkeys(str(item.result["msg"]) for item in awaited))
    why = "" if dry else failure(awaited)
    names = [{"namespace": item.asked["namespace"], "name": item.asked["name"]} for item in awaited]
    return {
        "failed": bool(why) or (dry and any(item.result["error"] for item in awaited)),
        "msg": why or state,
        "deployments": [
            {**name, **item.result, "outcome": item.outcome, "looks": item.polls, "waited": int(item.waited)} for name, item in zip(names, awaited)
        ],
    }
