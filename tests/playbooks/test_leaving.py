# SPDX-License-Identifier: GPL-3.0-or-later
"""The real playbooks replace a master that still lives, of a stand-in cluster, whole and cut short, or refuse to begin.

MinIO is left out, as in the other tests here.

The copy is a stand-in too: it asks for the key, the line that lets it in and what is served, as rsync and SSH would, and copies between two folders.
"""

from __future__ import annotations

import os
import re
from collections.abc import Iterator
from typing import Any

import pytest
from ansible_collections.cloudpods.ha.tests.playbooks import cases, leaving, rows
from ansible_collections.cloudpods.ha.tests.playbooks.replacing import LOST, SPARE, kept

Json = dict[str, Any]
MASTERS = ["master-2", "master-3", SPARE]
# `make check` has one sample of each kind; `make torture ARGS="--rows leaving"` has them all.
ALL = bool(os.environ.get("CLOUDPODS_HA_EVERY_COMMAND_LINE"))


@pytest.fixture(scope="module", params=cases.PROVIDERS)
def world(request: pytest.FixtureRequest) -> Iterator[rows.Bench]:
    made = rows.Bench(request.param, kept(), lives=True)
    yield made
    made.end()


def test_a_master_that_lives_leaves_and_nothing_is_lost(world: rows.Bench) -> None:
    start, _allowed = world.at("start")
    before = leaving.volumes(start, LOST).keys()
    # The run itself asserts its safety, and looks for the secrets.
    end = world.known().end
    made, _allowed = world.at("end")
    assert [item[0] for item in end["nodes"]] == [item[0] for item in end["members"]] == MASTERS
    assert leaving.volumes(made, SPARE).keys() == before != set()
    assert leaving.without_data(made) == set()
    assert {phase for _claim, _node, phase in end["volumes"]} == {"Bound"}
    assert end["locks"] == []
    assert next(item["act"] for item in made.state()["acts"] if item["act"] in ("move leader", "stop k3s", "remove member")) == "move leader"
    assert end["vip"] == ["master-2"]
    assert not [name for name in (LOST, SPARE) if (made.machine(name) / "root/.cloudpods-ha-volumes").exists()]
    assert "cloudpods" not in (made.machine(LOST) / "root/.ssh/authorized_keys").read_text(encoding="utf-8")
    again = made.play()
    assert (again.code, again.changed) == (0, 0), again.output[-8000:]


def attempted(world: rows.Bench, moment: str, *, dead: bool) -> rows.Verdict:
    """Kill the run at the first moment whose description matches."""
    found = cases.of_leaving(world.provider, world.known().trace)
    return rows.attempt(next(case for case in found if re.search(moment, case.name) and case.given["dead"] is dead), world)


@pytest.mark.parametrize("world", cases.PROVIDERS if ALL else ["kubeadm"], indirect=True)
def test_a_machine_that_dies_while_its_volumes_move_is_replaced_as_a_lost_one_and_copies_are_used(world: rows.Bench) -> None:
    assert attempted(world, "DELETE .*/persistentvolumeclaims/", dead=True) == rows.Verdict()


@pytest.mark.parametrize("world", cases.PROVIDERS if ALL else ["k3s"], indirect=True)
def test_after_a_run_that_was_killed_while_volumes_move_the_next_one_lets_the_machine_leave(world: rows.Bench) -> None:
    assert attempted(world, "DELETE .*/persistentvolumeclaims/", dead=False) == rows.Verdict()


def test_a_replacement_that_can_not_copy_is_refused_before_it_joins(world: rows.Bench) -> None:
    made, _allowed = world.at("start")
    (made.machine(LOST) / "etc/ssh/refuses-keys").write_text("", encoding="utf-8")
    done = made.play()
    assert done.code != 0
    assert "VOLUME_COPY" in done.output, done.output[-8000:]
    assert [item["act"] for item in made.state()["acts"] if item["act"] != "create token"] == []
    assert not (made.machine(SPARE) / "root/.cloudpods-ha-volumes").exists()
