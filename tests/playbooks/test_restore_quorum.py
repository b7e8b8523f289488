# SPDX-License-Identifier: GPL-3.0-or-later
"""Two of three masters are dead: the real playbooks bring the quorum back from the third, on a stand-in cluster, and replace both."""

from __future__ import annotations

import json
import os
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.cloudpods.ha.plugins.module_utils._distributions import HOST_BACKUPS, K3S_TOKEN, LEFT_OUT, PROVIDERS
from ansible_collections.cloudpods.ha.plugins.module_utils._quorum import names
from ansible_collections.cloudpods.ha.tests.playbooks import invariants
from ansible_collections.cloudpods.ha.tests.playbooks.cases import PROVIDERS as BOTH
from ansible_collections.cloudpods.ha.tests.playbooks.replacing import DISCARD, LOST, SPARE, Done, Replacing, kept, world
from ansible_collections.cloudpods.ha.tests.playbooks.stand_in import etcd_data

Json = dict[str, Any]

OTHER, SURVIVOR = "master-2", "master-3"
KEPT = HOST_BACKUPS + "/restore-quorum"
# How the task of each act begins.
WORDS = {
    names.STOP: "stop etcd",
    names.COPY: "copy etcd",
    names.RESET: "let etcd",
    names.START: "start etcd",
    names.OPEN: "start the API",
    names.CLOSE: "mark the Nodes",
}
ACTS = {name: (*names.acts(provider), names.CLOSE) for name, provider in PROVIDERS.items()}


# Each takes a minute or more.
ALL = bool(os.environ.get("CLOUDPODS_HA_EVERY_COMMAND_LINE"))
on_kubeadm = pytest.mark.parametrize("made", BOTH if ALL else ["kubeadm"], indirect=True)
on_k3s = pytest.mark.parametrize("made", BOTH if ALL else ["k3s"], indirect=True)


@pytest.fixture
def made(request: pytest.FixtureRequest) -> Iterator[Replacing]:
    with world(kept(), provider=request.param, restoring=True, down=[OTHER]) as found:
        found.inventory((SURVIVOR,))
        # The survivor takes the VIP over by itself. While it moves, it answers and no survivor is seen to carry it, which is refused.
        deadline = time.monotonic() + 120
        while found.state()["vip"] != [SURVIVOR] and time.monotonic() < deadline:
            time.sleep(0.2)
        yield found


def restore(made: Replacing, *arguments: str, at: str = "", **more: Any) -> Done:
    given = {"confirm": False, "directory": str(made.reports), "timeout": 20, **more}
    return made.play("restore_quorum", *arguments, settings={f"restore_quorum_{key}": value for key, value in given.items()}, at=at)


def told(done: Done) -> str:
    return " ".join(done.output.split())


def members(made: Replacing) -> list[str]:
    return sorted(item["name"][:8] for item in made.state()["members"])


def marked(made: Replacing) -> list[str]:
    """The Nodes that are told to be forgotten, and whose pods are evicted."""
    nodes = [item for item in made.state()["objects"] if item["kind"] == "Node"]
    taint = {"key": LEFT_OUT, "value": "true", "effect": "NoExecute"}
    found = [item for item in nodes if LEFT_OUT in (item["metadata"].get("annotations") or {}) and taint in (item["spec"].get("taints") or [])]
    return sorted(item["metadata"]["name"] for item in found)


def files(made: Replacing) -> dict[str, bytes]:
    """What a restoration may touch on the survivor."""
    provider, root = PROVIDERS[made.provider], made.machine(SURVIVOR)
    folders = [provider.manifests, provider.etcd_data, "/etc/rancher", "/etc/systemd"]
    paths = [path for folder in folders for path in (root / folder.lstrip("/")).rglob("*") if path.is_file()]
    return {str(path.relative_to(root)): path.read_bytes() for path in paths}


def control_plane(made: Replacing) -> dict[str, bytes]:
    """The static pods and units of the survivor. Keepalived's may win a better priority."""
    return {name: text for name, text in files(made).items() if "/manifests/" in name or "/systemd/" in name if "keepalived" not in name}


@on_kubeadm
def test_the_quorum_comes_back_from_the_survivor_and_the_dead_masters_are_replaced(made: Replacing) -> None:
    before, acts = files(made), made.state()["acts"]
    done = restore(made, "--check")
    assert done.code == 0, done.output[-8000:]
    assert done.changed == 0
    assert "BETTER, if any of master-1 and master-2 can still be brought back" in told(done)
    assert files(made) == before
    assert made.state()["acts"] == acts

    done = restore(made, "--diff", "-vvv")
    assert done.code == 0, done.output[-8000:]
    assert members(made) == [SURVIVOR]
    assert marked(made) == [LOST, OTHER]
    assert made.state()["vip"] == [SURVIVOR]
    assert invariants.secrets_found(made, done.output) == []
    own = made.reports / "restore-quorum"
    journal = json.loads((own / "journal.json").read_text(encoding="utf-8"))
    assert journal["closed"] == "finished"
    assert [path.stat().st_mode & 0o777 for path in own.iterdir() if path.is_file()] == [0o600] * 3

    done = restore(made)
    assert done.code == 0, done.output[-8000:]
    assert done.changed == 0

    made.ask("install", name=OTHER)
    for lost, replacement, survivors in ((LOST, SPARE, (SURVIVOR,)), (OTHER, OTHER, (SURVIVOR, SPARE)))[: 2 if ALL else 1]:
        made.inventory(survivors, replacement)
        done = made.play(settings={"replace_master_lost": lost, "replace_master_discard": [*DISCARD, "tools/data-cache-1"]})
        assert done.code == 0, done.output[-8000:]
        assert members(made) == sorted([*survivors, replacement])
    assert made.state()["unsafe"] == []


@on_k3s
def test_a_run_that_is_killed_after_each_act_is_finished_by_the_next_ones(made: Replacing) -> None:
    shown = restore(made, "--check").output
    steps = [line for line in shown.splitlines() if line.strip()[:2] in [f"{number}." for number in range(1, 9)]]
    assert len(steps) == len(ACTS[made.provider]) + 1, shown
    for act in ACTS[made.provider]:
        done = restore(made, at=f"act | {WORDS[act]}:killed")
        assert done.code != 0, act
    done = restore(made)
    assert done.code == 0, done.output[-8000:]
    assert members(made) == [SURVIVOR]
    assert made.state()["unsafe"] == []


@pytest.mark.parametrize(
    ("made", "act"),
    [(name, act) for name in BOTH for act in ACTS[name]] if ALL else [("kubeadm", names.RESET), ("k3s", names.COPY), ("k3s", names.CLOSE)],
    indirect=["made"],
)
def test_a_run_that_is_killed_in_an_act_is_finished_by_the_next_one(made: Replacing, act: str) -> None:
    before = control_plane(made)
    assert restore(made, at=f"act | {WORDS[act]}:begun:{act}").code != 0
    done = restore(made)
    assert done.code == 0, done.output[-8000:]
    assert members(made) == [SURVIVOR]
    assert control_plane(made) == before
    assert marked(made) == [LOST, OTHER]
    assert json.loads((made.reports / "restore-quorum/journal.json").read_text(encoding="utf-8"))["closed"] == "finished"
    assert not list((made.machine(SURVIVOR) / KEPT.lstrip("/")).glob("lock*"))
    (copy,) = made.reports.glob("restore-quorum/*.tar.gz")
    assert copy.read_bytes() == (made.machine(SURVIVOR) / KEPT.lstrip("/") / "copy.tar.gz").read_bytes()
    assert made.state()["vip"] == [SURVIVOR]
    assert made.state()["unsafe"] == []


@on_k3s
def test_a_master_that_comes_back_after_the_plan_stops_the_restoration_and_all_is_put_back(made: Replacing) -> None:
    before = files(made)
    copying = f"act | copy etcd's data, keys and manifests of {SURVIVOR}, and check the copy; keep another one on this controller"
    done = restore(made, at=f"{copying}:change:machine_answers")
    assert done.code != 0
    assert "[MASTER_ANSWERS]" in done.output
    assert files(made) == before
    assert members(made) == [LOST, OTHER, SURVIVOR]


@on_kubeadm
def test_a_restoration_that_fails_puts_back_what_was_there(made: Replacing) -> None:
    before = files(made)
    made.ask("change", name="reset_refused")
    done = restore(made, timeout=4)
    assert done.code != 0
    assert "What was there was put back." in told(done)
    assert files(made) == before
    assert members(made) == [LOST, OTHER, SURVIVOR]
    made.ask("change", name="reset_possible")
    done = restore(made)
    assert done.code == 0, done.output[-8000:]
    assert members(made) == [SURVIVOR]


@on_k3s
def test_a_snapshot_is_restored_where_the_data_of_the_survivor_is_damaged(made: Replacing, tmp_path: Path) -> None:
    snapshot = tmp_path / "before-20260301T101112Z.db"
    snapshot.write_bytes(etcd_data.snapshot(made.state()["members"], 900))
    if made.provider == "k3s":
        snapshot.with_suffix(".token").write_text((made.machine(SURVIVOR) / K3S_TOKEN.lstrip("/")).read_text(encoding="utf-8"), encoding="utf-8")
    database = made.machine(SURVIVOR) / PROVIDERS[made.provider].etcd_data.lstrip("/") / "member/snap/db"
    database.write_bytes(b"damaged")
    done = restore(made)
    assert done.code != 0
    assert "[ETCD_DATA]" in done.output
    done = restore(made, snapshot=str(snapshot))
    assert done.code == 0, done.output[-8000:]
    assert "what was written after 2026-03-01 10:11:12 UTC" in told(done)
    assert members(made) == [SURVIVOR]
    assert not (made.machine(SURVIVOR) / KEPT.lstrip("/") / "snapshot.db").exists()
