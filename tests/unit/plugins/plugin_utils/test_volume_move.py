# SPDX-License-Identifier: GPL-3.0-or-later
"""The order in which a volume moves, and what is left when that ends early. API and copy are stand-ins."""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.cloudpods.ha.plugins.module_utils._errors import HaError
from ansible_collections.cloudpods.ha.plugins.module_utils._serialize import to_json
from ansible_collections.cloudpods.ha.plugins.plugin_utils import volume_move
from ansible_collections.cloudpods.ha.tests.unit.plugins.carried_out import carried_out
from ansible_collections.cloudpods.ha.tests.unit.plugins.stand_in_move import MOVE, NEW, OLD, StandInApi

Json = dict[str, Any]
WHOLE: Json = {"namespace": "tools", "name": "db", "error": "", "msg": "whole", "settled": True, "converged": True, "findings": [], "healing": [], "drives": []}


class World:
    """Notes what is done. `fails` is the state of the copy that fails, `unhealed` why MinIO heals nothing."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch, *, fails: str = "", unhealed: str = "") -> None:
        self.api, self.done, self.shown = StandInApi(maker=True), [], []  # type: ignore[var-annotated]
        self.api.store.find("Node", OLD)["spec"].pop("unschedulable")  # type: ignore[index]
        self.fails, self.unhealed = fails, unhealed
        monkeypatch.setattr(volume_move, "Minios", lambda *_args: self)
        monkeypatch.setattr(volume_move.VolumeMove, "show", self.shown.append)
        self._monkeypatch = monkeypatch

    def read(self, deployments: list[Json], **_asked: Any) -> Json:
        self.done.append("look at MinIO, pod on " + self.place())
        return {"deployments": [dict(WHOLE) for _item in deployments], "msg": "whole"}

    def heal(self, _deployment: Json, *, spare_unreadable: bool) -> Json:
        assert spare_unreadable
        self.done.append("heal")
        if self.unhealed:
            raise HaError(self.unhealed)
        return {"changed": True}

    def copy(self, module: str, *, state: str, name: str, **_more: Any) -> Json:
        assert (module, name) == ("volume_copy", MOVE.uid)
        self.done.append(f"copy {state}, pod on {self.place()}")
        return {"failed": True, "msg": "no room"} if state == self.fails else {"changed": True}

    def place(self) -> str:
        return str(self.api.store.find("Pod", "db-0", "tools")["spec"].get("nodeName") or "no machine")  # type: ignore[index]

    def run(self, **fields: Any) -> Json:
        move = {**to_json(MOVE), "heals": True, **fields}
        plan = {"lost": {"name": OLD, "uid": "node-1"}, "leaving": OLD, "replacement": {"name": NEW}, "moves": [move]}
        options = {"source": {}, "timeout": 2, "heal_timeout": 2, "delay": 0}
        return carried_out(self._monkeypatch, "volume_move", self.copy, api=self.api, plan=plan, options=options)

    def cordoned(self) -> bool:
        return bool(self.api.store.find("Node", OLD)["spec"].get("unschedulable"))  # type: ignore[index]


def test_the_pod_stops_for_the_last_difference_alone_and_a_minio_is_whole_before_and_after(monkeypatch: pytest.MonkeyPatch) -> None:
    world = World(monkeypatch)
    found = world.run()
    assert (found["changed"], found["result"]["claims"]) == (True, ["tools/data-0"])
    before, after = f"look at MinIO, pod on {OLD}", f"look at MinIO, pod on {NEW}"
    assert list(dict.fromkeys(world.done)) == [f"copy live, pod on {OLD}", before, "copy whole, pod on no machine", after, "heal"]
    assert world.cordoned()


def test_a_copy_that_fails_ends_it_and_the_pod_may_return(monkeypatch: pytest.MonkeyPatch) -> None:
    world = World(monkeypatch, fails="whole")
    found = world.run()
    assert (found["failed"], found["msg"]) == (True, "no room")
    assert not world.cordoned()
    assert len(world.api.store.all("PersistentVolume")) == 1


def test_what_minio_will_not_heal_now_is_told_and_keeps_no_volume_back(monkeypatch: pytest.MonkeyPatch) -> None:
    world = World(monkeypatch, unhealed="more than 20000 objects")
    assert "failed" not in world.run()
    assert [line for line in world.shown if "more than 20000 objects" in line]


def test_a_copy_that_is_whole_needs_no_other_machine(monkeypatch: pytest.MonkeyPatch) -> None:
    world = World(monkeypatch)
    world.run()
    world.done.clear()
    assert "failed" not in world.run(copied=True, heals=False)
    assert world.done == []


def test_a_run_that_goes_on_heals_what_the_killed_one_left_before_the_next_drive_stops(monkeypatch: pytest.MonkeyPatch) -> None:
    world = World(monkeypatch)
    world.run(begun=True)
    assert world.done.index("heal") < world.done.index("copy whole, pod on no machine")
