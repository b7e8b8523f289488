# SPDX-License-Identifier: GPL-3.0-or-later
"""What the console shows of recorded runs."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.cloudpods.ha.plugins.module_utils._console.view import Line, View

RECORDED = Path(__file__).resolve().parents[3] / "fixtures" / "console"
PODS = "cloudpods.ha.example : wait | the pods to end"


def play(events: list[dict[str, Any]], *, terminal: bool = False) -> list[Line]:
    """The lines of a recorded run: each event is {at, event, ...} with the arguments of a method of View."""
    view = View(terminal=terminal)
    lines: list[Line] = []
    for event in events:
        given = {key: value for key, value in event.items() if key != "event"}
        lines += getattr(view, event["event"])(**given) or []
    return lines


def texts(lines: list[Line]) -> list[str]:
    return [line.text for line in lines]


def wait(task: str, times: range, result: dict[str, Any]) -> list[dict[str, Any]]:
    retries = [{"event": "retry", "result": result, "at": float(at)} for at in times]
    return [{"event": "task", "name": task, "at": 0.0}, *retries]


def test_a_phase_is_a_heading_with_the_time_since_the_start() -> None:
    lines = play(
        [
            {"event": "begin", "playbook": "replace_master", "at": 100.0},
            {"event": "task", "name": "cloudpods.ha.discovery : start | Record the start time", "at": 100.5},
            {"event": "task", "name": "phase | Record the start time of node_removal", "at": 192.0},
            {"event": "task", "name": "cloudpods.ha.node_removal : act | Cordon master-1", "at": 193.0},
            {"event": "result", "result": {"changed": True}, "at": 194.0},
            {"event": "task", "name": "phase | Record the start time of join", "at": 100.0 + 3700},
        ]
    )
    assert texts(lines) == ["replace_master", "   0:00  discovery", "   1:32  node_removal", "         ok Cordon master-1", "1:01:40  join"]


def test_what_changed_nothing_and_the_journal_are_not_shown() -> None:
    lines = play(
        [
            {"event": "task", "name": "cloudpods.ha.journal : Write the journal of master-1", "at": 0.0},
            {"event": "result", "result": {"changed": True}, "at": 1.0},
            {"event": "task", "name": "cloudpods.ha.backup : preflight | Look", "at": 1.0},
            {"event": "result", "result": {"changed": False}, "at": 2.0},
        ]
    )
    assert lines == []


def test_a_thing_done_has_its_object() -> None:
    lines = play(
        [
            {"event": "task", "name": "cloudpods.ha.x : cordon | Cordon every node", "at": 0.0},
            {"event": "result", "result": {"changed": True}, "at": 1.0, "item": "master-2"},
            {"event": "result", "result": {"changed": True}, "at": 1.0, "item": "master-3"},
        ]
    )
    assert texts(lines) == ["         ok Cordon every node (master-2)", "         ok Cordon every node (master-3)"]


def test_on_a_terminal_a_wait_renews_its_line_with_what_is_left() -> None:
    events = wait(PODS, range(5, 46, 5), {"msg": "3 pods left"})
    lines = play([*events, {"event": "result", "result": {"changed": False}, "at": 47.0}], terminal=True)
    waits = [line for line in lines if line.live and "waiting" in line.text]
    assert len(waits) == 9
    expected = "         .. waiting for the pods to end: 45 s; 3 pods left"
    assert waits[-1].text == expected
    assert lines[-1] == Line("done", "         ok waited 47 s for the pods to end")


def test_elsewhere_a_wait_is_told_after_five_seconds_and_then_every_half_minute() -> None:
    lines = play(wait(PODS, range(1, 121), {"msg": "x"}))
    assert [text.split(": ")[1].split(";")[0] for text in texts(lines)] == ["5 s", "35 s", "65 s", "1 min 35 s"]
    assert "FAILED" not in " ".join(texts(lines))


def test_a_wait_that_was_over_at_once_is_no_line() -> None:
    lines = play([*wait(PODS, range(1, 4), {}), {"event": "result", "result": {}, "at": 4.0}])
    assert lines == []


def test_a_line_of_an_action_that_waits_is_renewed_too() -> None:
    events = [{"event": "task", "name": PODS, "at": 0.0}, *({"event": "said", "text": "waiting for x: 12 s", "at": at} for at in (12.0, 14.0))]
    assert texts(play(events)) == ["         .. waiting for x: 12 s"]
    assert len(play(events, terminal=True)) == 3


def test_a_message_outside_of_a_wait_is_none_of_ours() -> None:
    view = View(terminal=False)
    view.task("cloudpods.ha.discovery : plan | Show the plan", 0.0)
    assert view.said("PLAN", 1.0) is None


REFUSED = {
    "ansible_facts": {
        "discovery_plan": {
            "refusals": [
                {"code": "NODE_READY", "observed": "The Node is Ready.", "remedy": "Power it off."},
                {"code": "QUORUM_LOST", "observed": "None answers.", "remedy": "Repair etcd."},
            ]
        }
    }
}
REASON = "[NODE_READY] The Node is Ready. Power it off. [QUORUM_LOST] None answers. Repair etcd. Nothing was changed."


def test_a_refusal_is_a_block_with_code_what_was_seen_and_what_to_do() -> None:
    lines = play(
        [
            {"event": "task", "name": "cloudpods.ha.discovery : plan | Publish", "at": 0.0},
            {"event": "result", "result": REFUSED, "at": 0.0},
            {"event": "task", "name": "Assert that the plan is not refused", "at": 1.0},
            {"event": "failed", "reason": REASON},
            {"event": "warned", "text": "[WARNING]: an old   option\n is used"},
            {"event": "warned", "text": "[WARNING]: an old option is used"},
            {"event": "end", "at": 2.0, "failed": True},
        ]
    )
    assert texts(lines) == [
        "   0:00  discovery",
        "  warning: an old option is used",
        "  REFUSED [NODE_READY]",
        "    seen:  The Node is Ready.",
        "    to do: Power it off.",
        "  REFUSED [QUORUM_LOST]",
        "    seen:  None answers.",
        "    to do: Repair etcd.",
        "   0:02  stopped, 0 changes",
    ]


def test_a_refusal_of_a_role_is_a_block_too_and_a_failure_names_its_task() -> None:
    for reason, first in (
        ("[PLAN_CHANGED] The plan made now is another. Look again.", "  REFUSED [PLAN_CHANGED]"),
        ("no space left", "  STOPPED at: Take a snapshot"),
        ("[x] y", "  STOPPED at: Take a snapshot"),
    ):
        lines = play(
            [
                {"event": "task", "name": "cloudpods.ha.backup : act | Take a snapshot", "at": 0.0},
                {"event": "failed", "reason": reason},
                {"event": "end", "at": 2.0, "failed": True},
            ]
        )
        assert lines[-3].text == first


def test_a_refusal_by_a_role_that_acts_has_what_was_seen_and_what_to_do() -> None:
    refusal = {"code": "LOCK_HELD", "observed": "Another run has it.", "remedy": "Wait."}
    text = "[LOCK_HELD] Another run has it. Wait."
    lines = play(
        [
            {"event": "task", "name": "phase | Hold the lock", "at": 0.0},
            {"event": "failed", "reason": text, "refusals": [refusal]},
            {"event": "task", "name": "carry_out | Fail with the reason", "at": 1.0},
            {"event": "failed", "reason": text},
            {"event": "end", "at": 2.0, "failed": True},
        ]
    )
    assert texts(lines)[:3] == ["  REFUSED [LOCK_HELD]", "    seen:  Another run has it.", "    to do: Wait."]


def test_a_failure_that_is_raised_again_after_the_report_names_the_task_that_failed() -> None:
    lines = play(
        [
            {"event": "task", "name": "cloudpods.ha.join : ocboot | join | Run ocboot", "at": 0.0},
            {"event": "failed", "reason": "exit code 2"},
            {"event": "task", "name": "carry_out | Fail with the reason", "at": 1.0},
            {"event": "failed", "reason": "ocboot | join | Run ocboot: exit code 2 What was there was put back."},
            {"event": "end", "at": 2.0, "failed": True},
        ]
    )
    assert texts(lines)[:2] == ["  STOPPED at: Run ocboot", "    exit code 2 What was there was put back."]


def test_a_failure_that_was_mended_is_not_shown() -> None:
    lines = play(
        [
            {"event": "task", "name": "cloudpods.ha.etcd_cleanup : act | Wait until K3s has removed the member of x", "at": 0.0},
            {"event": "failed", "reason": "still there"},
            {"event": "end", "at": 2.0, "failed": False},
        ]
    )
    assert texts(lines) == ["   0:02  finished, 0 changes"]


def test_no_control_character_and_no_long_line_gets_through() -> None:
    lines = play(
        [
            {"event": "task", "name": "x : Do", "at": 0.0},
            {"event": "failed", "reason": "red \x1b[31m " + "word " * 60},
            {"event": "end", "at": 2.0, "failed": True},
        ]
    )
    assert "\x1b" not in "".join(texts(lines))
    assert max(map(len, texts(lines))) <= 100


@pytest.mark.parametrize("terminal", [True, False])
@pytest.mark.parametrize("path", sorted(RECORDED.glob("*.json")), ids=lambda path: path.stem)
def test_a_recorded_run_is_told_in_few_lines(path: Path, terminal: bool) -> None:
    events = json.loads(path.read_text(encoding="utf-8"))
    lines = [line for line in play(events, terminal=terminal) if not (terminal and line.live)]
    told = "\n".join(texts(lines))
    phases = ["discovery", "backup", "etcd_cleanup", "node_removal", "join", "stateful_recovery", "verify"]
    headings = [line.text.split()[-1] for line in lines if line.kind == "heading"]
    assert [name for name in headings if name in phases] == phases
    assert "FAILED" not in told
    assert "skipping" not in told
    assert lines[-1].text.split()[1].rstrip(",") == "finished"
    assert len(lines) < 120


def test_there_are_recorded_runs() -> None:
    assert list(RECORDED.glob("*.json"))


def test_an_act_of_an_action_that_runs_for_long_is_shown_as_it_is_done() -> None:
    view = View(terminal=True)
    view.task("cloudpods.ha.x : Recover the claims", 0.0)
    (line,) = view.said("done: cordoned master-2", 1.0) or []
    assert (line.kind, line.text, line.live) == ("done", "         ok cordoned master-2", False)
