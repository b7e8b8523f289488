"""Moves the volumes of a master that leaves to its replacement. What stops together moves together, so that of each MinIO one drive is away at a time."""
# Copyright (c) the cloudpods.ha authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import contextlib
import time
import typing as t

from ansible_collections.cloudpods.ha.plugins.module_utils._errors import HaError
from ansible_collections.cloudpods.ha.plugins.module_utils._format import DONE, qualified
from ansible_collections.cloudpods.ha.plugins.module_utils._k8s.client import connect
from ansible_collections.cloudpods.ha.plugins.module_utils._k8s.cordon import cordon, uncordon
from ansible_collections.cloudpods.ha.plugins.module_utils._minio.pure import waiting
from ansible_collections.cloudpods.ha.plugins.module_utils._models.json import Json
from ansible_collections.cloudpods.ha.plugins.module_utils._models.plan import Move
from ansible_collections.cloudpods.ha.plugins.module_utils._plan.moves import units
from ansible_collections.cloudpods.ha.plugins.module_utils._recovery.moving import advance
from ansible_collections.cloudpods.ha.plugins.module_utils._restore import from_json
from ansible_collections.cloudpods.ha.plugins.plugin_utils.phase import Phase
from ansible_collections.cloudpods.ha.plugins.plugin_utils.stateful_recovery import Minios

# Seconds for which claims are brought forward between two lines.
_TURN = 5


class VolumeMove(Phase):
    """Asks the API and MinIO from the controller. The replacement, the task's host, copies."""

    ACTS = "volume_move"
    OPTIONS: t.ClassVar[Json] = {
        "source": {"type": "dict", "required": True},
        "timeout": {"type": "int", "required": True},
        "heal_timeout": {"type": "int", "required": True},
        "delay": {"type": "int", "default": 1},
    }

    def carry_out(self) -> Json:
        self._api, ended = self.connect(), False
        self._minios = Minios(lambda: connect(self.connection["kubeconfig"], check_mode=True), self.show)
        lost = self.plan["lost"]
        node = self._api.get("/api/v1/nodes/" + lost["name"]) if self.plan["leaving"] else None
        try:
            if node is not None and node["metadata"]["uid"] == lost["uid"]:
                # A pod that is stopped for its volume waits until that is on the other machine. By the mark a later run knows the cordon of a killed one.
                cordon(self._api, node, lost=lost["name"])
            for unit in units(self.plan):
                self._move(unit)
            ended = True
        finally:
            if not ended:
                # The pod returns to its volume.
                with contextlib.suppress(HaError):
                    uncordon(self._api, lost=lost["name"])
        claims = [qualified(move["namespace"], move["name"]) for move in self.plan["moves"]]
        return {"changed": self.changed, "result": {"claims": claims, "waits": self.waits}}

    def _move(self, unit: Json) -> None:
        """Copy what is not copied yet, and give the claims of a pod their copies. Raises HaError."""
        rest = [move for move in unit["moves"] if not move["copied"]]
        self._copy(rest, "live")
        if unit["heals"]:
            self._await_drives(unit)
            if any(move["begun"] for move in unit["moves"]):
                # An earlier run may have been killed between the move of a drive and its heal.
                self._heal(unit)
        if rest:
            self._bring(unit, "stopped", f"the pod of {unit['name']} to stop", "10 to 30 s")
        self._copy(rest, "whole")
        self._bring(unit, "moved", f"the claims of {unit['name']} to get their copies", "up to 15 s")
        self._bring(unit, "running", f"the pod of {unit['name']} to run on {self.plan['replacement']['name']}", "10 to 30 s")
        if unit["heals"]:
            self._await_drives(unit)
            self._heal(unit)
        self.show(DONE + "Move " + ", ".join(qualified(move["namespace"], move["name"]) for move in unit["moves"]))

    def _copy(self, moves: t.Sequence[Json], state: str) -> None:
        for move in moves:
            copied = self.do("volume_copy", **self.options["source"], name=move["uid"], target=move["target"], state=state)
            self.changed = self.changed or copied["changed"]

    def _bring(self, unit: Json, state: str, what: str, usual: str) -> None:
        moves = [from_json(Move, move) for move in unit["moves"]]
        names = {"leaving": self.plan["lost"]["name"], "replacement": self.plan["replacement"]["name"]}
        refused = False

        def look() -> t.Tuple[bool, str]:
            nonlocal refused
            found = advance(self._api, moves, state=state, seconds=_TURN, **names)
            self.changed, refused = self.changed or found["changed"], found["refused"]
            return found["ended"], found["msg"]

        waited = self.until(what, usual, self.options["timeout"], look)
        if refused or not waited.ready:
            raise HaError(waited.observed)

    def _await_drives(self, unit: Json) -> None:
        """Wait until every drive of a MinIO is there and well. Raises HaError if waiting does not help."""
        minio: Json = {"namespace": unit["namespace"], "name": unit["workload"], "lost_claims": []}
        awaited, start = [waiting.Awaited(minio)], time.monotonic()

        def look() -> t.Tuple[bool, str]:
            nonlocal awaited
            answer = self._minios.read([minio], readings=2, interval=3)
            awaited = waiting.judged(awaited, answer, now=time.monotonic() - start, limits=waiting.Limits(), wait_for="whole")
            return not waiting.pending(awaited) or bool(waiting.failure(awaited)), str(awaited[0].result["msg"])

        waited = self.until(f"every drive of the MinIO {awaited[0].name}", "30 to 60 s", self.options["heal_timeout"], look)
        failure = waiting.failure(awaited if waited.ready else waiting.expired(awaited))
        if failure:
            raise HaError(failure)

    def _heal(self, unit: Json) -> None:
        """Let MinIO write to the drive what it missed. Every drive has all that it had, so nothing depends on it."""
        try:
            healed = self._minios.heal({"namespace": unit["namespace"], "name": unit["workload"], "lost_claims": []}, spare_unreadable=True)
        except HaError as exc:
            self.show(f"What was written while the drive was away is left to MinIO's own heal: {exc}")
        else:
            self.changed = self.changed or healed["changed"]
            if healed.get("spared"):
                self.show(f"The heal left out unreadable objects, which an aborted upload can leave behind. Before the heal, {healed['spared']}.")
