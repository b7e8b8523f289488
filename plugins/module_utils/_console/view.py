"""Turns the events of a run into console lines, which the callback `progress` prints. Pure.

A line that is `live` replaces the one before it on a terminal; elsewhere it is printed at intervals.
"""
# Copyright (c) the cloudpods.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import dataclasses
import textwrap
import typing as t

from ansible_collections.cloudpods.ha.plugins.module_utils._format import DONE, WAITED, WAITING, printable, waited, waiting
from ansible_collections.cloudpods.ha.plugins.module_utils._models.json import Json

WIDTH = 100
# Seconds between progress lines of a wait where the terminal can't update a line in place.
INTERVAL = 30
FIRST = 5
_HIDDEN_ROLES = ("journal", "report")
_HEADINGS = {"discovery": "discovery"}
# The first task of each phase.
_BEGINS = "phase | Record the start time of "


@dataclasses.dataclass(frozen=True)
class Line:
    """`kind` is heading, done, note, wait, refusal, warning or end; it decides the colour."""

    kind: str
    text: str
    live: bool = False


@dataclasses.dataclass
class _Now:
    """The current task: its name, its start, and when a wait in it was last shown."""

    name: str = ""
    role: str = ""
    since: float = 0.0
    retried: bool = False
    shown: t.Optional[float] = None


class View:
    """Follows one run. Every method returns the new lines; `at` is a monotonic clock in seconds."""

    def __init__(self, *, terminal: bool) -> None:
        self._terminal = terminal
        self._start = 0.0
        self._phase = ""
        self._now = _Now()
        self._warnings: t.List[str] = []
        self._failure: t.Optional[t.Tuple[str, str]] = None
        self._refusals: t.List[Json] = []
        self._changed = 0

    def begin(self, playbook: str, at: float) -> t.List[Line]:
        self._start = at
        return [Line("heading", playbook)]

    def task(self, name: str, at: float) -> t.List[Line]:
        """A task starts. `name` is its full name, with its role."""
        role, _colon, bare = name.rpartition(" : ")
        role = role.rpartition(".")[2]
        self._now = _Now(bare or name, role, at)
        phase = _HEADINGS.get(role, "")
        if self._now.name.startswith(_BEGINS):
            phase = self._now.name[len(_BEGINS) :]
        lines = []
        if phase and phase != self._phase:
            self._phase = phase
            lines.append(Line("heading", f"{_clock(at - self._start):>7}  {phase}"))
        if self._terminal and role not in _HIDDEN_ROLES and not self._now.name.startswith("Validating arguments"):
            lines.append(Line("wait", f"         .. {_clean(self._now.name)}", live=True))
        return lines

    def result(self, result: Json, at: float, *, item: str = "") -> t.List[Line]:
        """A task, or an item of its loop, has ended."""
        now = self._now
        self._remember(result)
        lines = []
        if now.retried and now.shown is not None:
            lines.append(Line("done", "         ok " + waited(_clean(now.name) + _of(item), at - now.since)))
            now.shown, now.since = None, at
        if result.get("changed"):
            self._changed += 1
            if now.role not in _HIDDEN_ROLES:
                lines += _wrapped("done", "         ok ", _clean(now.name) + _of(item))
        return lines

    def note(self, text: t.Any) -> t.List[Line]:
        """The message of a debug task."""
        parts = text if isinstance(text, (list, tuple)) else [text]
        return [line for part in parts if part for line in _wrapped("note", "            ", str(part))]

    def retry(self, result: Json, at: float, *, item: str = "") -> t.List[Line]:
        """An attempt of a task with `until` has failed."""
        self._now.retried = True
        elapsed = at - self._now.since
        return self._waiting(waiting(_clean(self._now.name) + _of(item), elapsed, observed=str(result.get("msg") or "")), at) if elapsed >= FIRST else []

    def said(self, text: str, at: float) -> t.Optional[t.List[Line]]:
        """A message from a running action. Returns None if it is of no wait and no act; the caller then prints it unchanged."""
        line = text.strip()
        if line.startswith(DONE):
            return _wrapped("done", "         ok ", line[len(DONE) :])
        if line.startswith(WAITED):
            self._now.shown = None
            return [Line("done", "         ok " + line)]
        return self._waiting(line, at) if line.startswith(WAITING) else None

    def _waiting(self, line: str, at: float) -> t.List[Line]:
        now = self._now
        if not self._terminal and now.shown is not None and at - now.shown < INTERVAL:
            return []
        now.shown = at
        return [Line("wait", "         .. " + line, live=True)]

    def failed(self, reason: str, refusals: t.Sequence[Json] = ()) -> t.List[Line]:
        """A task failed, perhaps with refusals. It is shown at the end, if nothing mended it."""
        # After its report a playbook fails once more, with the name and the reason of the task that failed first.
        task, repeated, rest = reason.partition(self._failure[0] + ": ") if self._failure else ("", "", "")
        self._failure = (repeated[:-2], rest) if repeated and (not task or task.endswith(" | ")) else (_clean(self._now.name), reason)
        self._refusals += [item for item in refusals if item not in self._refusals]
        return []

    def warned(self, text: str) -> t.List[Line]:
        """The end shows each warning once."""
        bare = " ".join(text.split())
        for prefix in ("[WARNING]: ", "[DEPRECATION WARNING]: "):
            bare = bare[len(prefix) :] if bare.startswith(prefix) else bare
        if bare and bare not in self._warnings:
            self._warnings.append(bare)
        return []

    def end(self, at: float, *, failed: bool) -> t.List[Line]:
        """The end of the run: warnings, the reason why it stopped, its duration."""
        lines = [line for text in self._warnings for line in _wrapped("warning", "  warning: ", text)]
        if failed:
            lines += self._block()
        word = "stopped" if failed else "finished"
        lines.append(Line("failed" if failed else "end", f"{_clock(at - self._start):>7}  {word}, {self._changed} changes"))
        return lines

    def _block(self) -> t.Iterator[Line]:
        task, reason = self._failure or ("", "no reason was given")
        refused = [item for item in self._refusals if f"[{item['code']}]" in reason]
        if refused:
            for item in refused:
                yield Line("refusal", f"  REFUSED [{item['code']}]")
                yield from _wrapped("refusal", "    seen:  ", str(item["observed"]))
                yield from _wrapped("refusal", "    to do: ", str(item["remedy"]))
            return
        code, _bracket, rest = reason.partition("] ")
        if reason.startswith("[") and rest and code[1:].replace("_", "").isalnum() and code[1:].isupper():
            yield Line("refusal", f"  REFUSED {code}]")
            yield from _wrapped("refusal", "    ", rest)
            return
        yield Line("refusal", f"  STOPPED at: {task}")
        yield from _wrapped("refusal", "    ", reason)

    def _remember(self, result: Json) -> None:
        facts = result.get("ansible_facts")
        plan = facts.get("discovery_plan") if isinstance(facts, t.Mapping) else None
        if isinstance(plan, t.Mapping):
            self._refusals = [dict(item) for item in plan.get("refusals") or []]


def _clean(name: str) -> str:
    """A task's name without the file it is in: 'delete | Delete the Node master-1' -> 'Delete the Node master-1'."""
    return name.rpartition(" | ")[2] or name


def _of(item: str) -> str:
    return f" ({item})" if item else ""


def _clock(seconds: float) -> str:
    whole = max(0, int(seconds))
    if whole < 3600:
        return f"{whole // 60}:{whole % 60:02d}"
    return f"{whole // 3600}:{whole % 3600 // 60:02d}:{whole % 60:02d}"


def _wrapped(kind: str, lead: str, text: str) -> t.List[Line]:
    """Wrap text to the console's width, after `lead`, without control characters."""
    plain = printable(" ".join(text.split()))
    parts = textwrap.wrap(plain, WIDTH - len(lead), break_long_words=False, break_on_hyphens=False) or [""]
    return [Line(kind, (lead if number == 0 else " " * len(lead)) + part) for number, part in enumerate(parts)]
