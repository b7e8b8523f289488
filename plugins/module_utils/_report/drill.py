"""The report of a drill, for programs and for people: one table of the masters, then what to do today. Pure."""
# Copyright (c) the cloudpods.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import itertools
import textwrap
import typing as t

from ansible_collections.cloudpods.ha.plugins.module_utils import _stored
from ansible_collections.cloudpods.ha.plugins.module_utils._format import duration, human, printable
from ansible_collections.cloudpods.ha.plugins.module_utils._models.drill import Drill, Master, Task
from ansible_collections.cloudpods.ha.plugins.module_utils._models.json import Json
from ansible_collections.cloudpods.ha.plugins.module_utils._plan.text import fit
from ansible_collections.cloudpods.ha.plugins.module_utils._report.markup import Markup, element, join
from ansible_collections.cloudpods.ha.plugins.module_utils._report.page import document
from ansible_collections.cloudpods.ha.plugins.module_utils._serialize import to_json

FORMAT = 1
_WIDTHS = (16, 44, 22, 14)
_HEADS = ("if lost", "gone for good", "refused by", "takes")
# What docs/performance.md measured, with the heal of small drives.
_BED = "3 to 5 min on a test bed; none was measured here yet"


def report(drill: Drill, *, rehearsed: str, obstacle: str = "", written: str = "") -> Json:
    """Return {ready, summary, json, text, html}. `rehearsed` is the host whose join was rehearsed, empty if none was, `obstacle` why it would fail."""
    if obstacle:
        remedy = "Do what it says, and run the drill again: nothing else was found out about the join."
        drill = Drill(drill.provider, drill.masters, (Task(f"{rehearsed} could not join: {obstacle}", remedy), *drill.todo), drill.measured)
    rehearsal = f"rehearsed on {rehearsed}" if rehearsed else "not rehearsed: it needs a host in the group 'replacement', and a plan without a refusal"
    stops = sum(item.stops for item in drill.todo)
    summary = (
        "READY: whichever master is lost tonight, it can be replaced."
        if drill.ready
        else "NOT READY: {0} in the way of a replacement.".format("1 thing stands" if stops == 1 else f"{stops} things stand")
    )
    data = {"format": FORMAT, "release": _stored.RELEASE, "written": written, "ready": drill.ready, "summary": summary, "join": rehearsal, **to_json(drill)}
    lines = [printable(line) for line in _lines(drill, summary, rehearsal)]
    return {"ready": drill.ready, "summary": summary, "json": data, "text": lines, "html": _page(drill, summary, rehearsal, written)}


def _lines(drill: Drill, summary: str, join_state: str) -> t.Iterator[str]:
    yield summary
    yield ""
    if drill.masters:
        yield from _row(*_HEADS)
        yield from _row(*("-" * width for width in _WIDTHS))
    for master in drill.masters:
        yield from _row(master.name, "; ".join(master.loses) or "nothing", ", ".join(master.refusals) or "nothing", _time(master, drill.measured))
    yield ""
    yield from fit(f"Time: {_measured(drill.measured)}")
    yield from fit(f"Join: {join_state}.")
    if drill.todo:
        yield ""
        yield "To do today, the worst first:"
    for number, task in enumerate(drill.todo, 1):
        mark = f"[{task.code}] " if task.code else ""
        yield from fit(f"{number:>3}. {_whose(task)}{mark}{task.observed}", indent=5)
        yield from fit(f"     -> {task.remedy}", indent=8)
    for master in drill.masters:
        yield ""
        yield from fit(f"{master.name} holds {', '.join(master.holds) or 'nothing that is missed'}.")
        for left in master.left:
            yield from fit(f"  without it  {left}", indent=14)
        if master.approve:
            yield from fit(f"  at night    approve the loss of {', '.join(master.approve)} by name (replace_master_discard)", indent=14)


def _row(*cells: str) -> t.Iterator[str]:
    """The lines of one row of the table: each cell is wrapped in its column."""
    wrapped = [textwrap.wrap(cell, width, break_on_hyphens=False) or [""] for cell, width in zip(cells, _WIDTHS)]
    for parts in itertools.zip_longest(*wrapped, fillvalue=""):
        yield " ".join(part.ljust(width) for part, width in zip(parts, _WIDTHS)).rstrip()


def _time(master: Master, measured: t.Mapping[str, t.Any]) -> str:
    heal = f"a heal of {human(master.heals_bytes)}" if master.heals_bytes else ""
    return " and ".join(filter(None, (duration(measured["seconds"]) if measured else "", heal))) or "minutes"


def _measured(measured: t.Mapping[str, t.Any]) -> str:
    if not measured:
        return f"{_BED}."
    return "the replacement of {lost} took {0}, until {finished}.".format(duration(measured["seconds"]), **measured)


def _whose(task: Task) -> str:
    """The masters to name, unless the task concerns all of them or its sentence names them."""
    named = [name for name in task.masters if name not in task.observed]
    return f"{', '.join(named)}: " if named else ""


# The page.


def _page(drill: Drill, summary: str, join_state: str, written: str) -> str:
    facts = ", ".join(filter(None, (drill.provider, f"written {written}" if written else "")))
    head = element(
        "header",
        element("p", "READY" if drill.ready else "NOT READY", cls="word"),
        element("h1", summary.partition(": ")[2]),
        element("p", facts, cls="quiet"),
        cls="outcome done" if drill.ready else "outcome refused",
    )
    parts = [head]
    if drill.todo:
        parts.append(element("section", element("h2", "To do today, the worst first"), element("ol", *(element("li", _card(item)) for item in drill.todo))))
    if drill.masters:
        picture = element("div", _today(drill), *(_without(drill, master) for master in drill.masters), cls="planes")
        parts.append(element("section", element("h2", "What each master holds, and what is left when it goes"), picture))
    rehearsal = [f"Time: {_measured(drill.measured)}", f"Join: {join_state}."]
    parts.append(element("section", element("h2", "How long it takes"), *(element("p", line) for line in rehearsal)))
    return document(f"Drill: {summary}", parts)


def _card(task: Task) -> Markup:
    code = element("strong", task.code + " ", cls="bad") if task.code else ""
    return element("div", element("p", code, _whose(task), task.observed), element("p", element("strong", "To do: "), task.remedy), cls="card")


def _today(drill: Drill) -> Markup:
    machines = [
        element("li", element("p", element("strong", item.name)), *(element("p", held) for held in item.holds), cls="machine") for item in drill.masters
    ]
    return element("div", element("h3", "Today"), element("ul", *machines, cls="machines"), cls="plane")


def _without(drill: Drill, lost: Master) -> Markup:
    """The same machines without one, and what the others still do."""
    machines = []
    for item in drill.masters:
        gone = item is lost
        words = element("p", "lost", cls="bad") if gone else element("p", "lives", cls="good")
        machines.append(element("li", element("p", element("strong", item.name)), words, cls="machine lost" if gone else "machine"))
    loses = [element("li", element("strong", "gone for good: ", cls="bad"), text) for text in lost.loses]
    refused = [element("li", element("strong", "refused by: ", cls="bad"), ", ".join(lost.refusals))] if lost.refusals else []
    facts = element("ul", *(element("li", text) for text in lost.left), *loses, *refused)
    return element("div", element("h3", join(["Without ", lost.name])), element("ul", *machines, cls="machines"), facts, cls="plane")
