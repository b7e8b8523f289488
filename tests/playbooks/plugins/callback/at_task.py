# SPDX-License-Identifier: GPL-3.0-or-later
"""Writes each result of a run to a file, and at a given one kills the controller or changes the cluster."""

from __future__ import annotations

import json
import os
import pathlib
import signal
import socket
import threading
import time
import typing as t

from ansible.plugins.callback import CallbackBase

DOCUMENTATION = """
name: at_task
short_description: Trace of a run, and what happens to it
description: >-
  STAND_IN_AT is NUMBER:kill after that result, snapshots for a snapshot of the world after each result, or TASK:change:NAME or TASK:hold:FILE before that
  task; a colon in its name is %. TASK:kill:KIND kills it in that task, when an object of this kind was deleted.
  TASK:killed kills it after the first result of a task whose name begins so, TASK:begun:ACT in such a task, when a restoration's journal has the act begun.
type: notification
author: cloudpods.ha authors
"""

_RESTORATION = "*/var/backups/cloudpods-ha/restore-quorum/journal.json"


class CallbackModule(CallbackBase):
    """A result counts when its task was not skipped."""

    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "notification"
    CALLBACK_NAME = "at_task"
    CALLBACK_NEEDS_ENABLED = True

    def __init__(self) -> None:
        super().__init__()
        self._number = 0
        self._begun: dict[str, int] = {}
        self._file = os.environ.get("STAND_IN_TASKS") or ""
        self._when, _, self._what = (os.environ.get("STAND_IN_AT") or "").partition(":")
        self._when = self._when.replace("%", ":")
        self._done = False

    def v2_playbook_on_task_start(self, task: t.Any, is_conditional: bool) -> None:  # noqa: ARG002
        kind, _, argument = self._what.partition(":")
        if kind == "begun" and task.get_name().rpartition(" : ")[2].startswith(self._when) and not self._done:
            self._done = True
            threading.Thread(target=self._kill_in, args=(argument,), daemon=True).start()
        if kind not in ("change", "hold", "kill") or self._done:
            return
        name = task.get_name()
        if self._when in (name, name.rpartition(" : ")[2]):
            self._done = True
            if kind == "change":
                self._ask({"do": "change", "name": argument})
            elif kind == "kill":
                threading.Thread(target=self._kill, args=(argument,), daemon=True).start()
            else:
                self._hold(argument)

    def _hold(self, gate: str) -> None:
        """Wait until the file exists, at most half an hour."""
        with open(gate + ".reached", "w", encoding="utf-8"):
            pass
        for _ in range(18000):
            if os.path.exists(gate):
                return
            time.sleep(0.1)

    def _kill(self, kind: str) -> None:
        """Kill the controller as soon as an object of this kind was deleted, whatever its task is doing."""
        while not any(item["verb"] == "DELETE" and item["kind"] == kind for item in json.loads(self._answer({"do": "state"}))["log"]):
            time.sleep(0.02)
        os.kill(os.getpid(), signal.SIGKILL)

    def _kill_in(self, act: str) -> None:
        """Kill the controller while a machine carries out this act of a restoration. What runs there goes on."""
        begun = f'"begun": "{act}"'
        while not any(begun in path.read_text(encoding="utf-8") for path in pathlib.Path("/run/machines").glob(_RESTORATION)):
            time.sleep(0.01)
        os.kill(os.getpid(), signal.SIGKILL)

    def _ask(self, request: dict[str, t.Any]) -> None:
        self._write({"asked": request, "answer": self._answer(request)})

    def _answer(self, request: dict[str, t.Any]) -> str:
        with socket.socket(socket.AF_UNIX) as world:
            world.connect(os.environ["STAND_IN_CONTROL"])
            world.sendall(json.dumps(request).encode())
            world.shutdown(socket.SHUT_WR)
            return b"".join(iter(lambda: world.recv(65536), b"")).decode()

    def _write(self, entry: dict[str, t.Any]) -> None:
        if self._file:
            with open(self._file, "a", encoding="utf-8") as stream:
                stream.write(json.dumps(entry) + "\n")

    def _result(self, result: t.Any, state: str) -> None:
        self._number += 1
        task = result.task if hasattr(result, "task") else result._task
        body = result.result if hasattr(result, "result") else result._result
        self._write({"number": self._number, "task": task.get_name(), "action": task.action, "state": state, "changed": bool(body.get("changed"))})
        if self._when == "snapshots":
            self._ask({"do": "snapshot", "name": str(self._number), "moments": True})
        begun = self._what == "killed" and task.get_name().rpartition(" : ")[2].startswith(self._when)
        if begun or (self._what == "kill" and self._when == str(self._number)):
            os.kill(os.getpid(), signal.SIGKILL)

    def v2_runner_on_ok(self, result: t.Any) -> None:
        self._result(result, "ok")

    def v2_runner_on_failed(self, result: t.Any, ignore_errors: bool = False) -> None:  # noqa: ARG002
        self._result(result, "failed")

    def v2_runner_on_unreachable(self, result: t.Any) -> None:
        self._result(result, "unreachable")
