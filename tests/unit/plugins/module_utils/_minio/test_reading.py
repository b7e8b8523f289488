# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import threading
import types
import typing as t
from pathlib import Path

import pytest
from ansible_collections.cloudpods.ha.plugins.module_utils._minio import reading
from ansible_collections.cloudpods.ha.plugins.module_utils._minio.pure.parts import Left

PARAMS = {
    "namespace": "ns",
    "name": "minio",
    "lost_claims": [],
    "readings": 1,
    "interval": 0,
    "timeout": 1,
    "settle_seconds": 1,
    "expected_deployment_id": "",
    "count_objects": False,
    "count_max_objects": 9,
    "readback_max_objects": 0,
    "readback_max_bytes": 9,
    "before_buckets": [],
    "scan_max_objects": 7,
    "scan_timeout": 8,
    "prove_readable": False,
    "given_up": ["ns/minio/b/a"],
    "accept_unproven": False,
}


def stand_in(monkeypatch: pytest.MonkeyPatch, *, lost: tuple = (), msg: str = "whole", silent: bool = False, **judged: t.Any) -> None:
    """A MinIO whose state is given."""
    found = types.SimpleNamespace(namespace="ns", name="minio", pods={}, container="", lost_pods=lost, later_pods=(), server=lambda *_args, **_more: None)
    views = [types.SimpleNamespace(name="minio-1", info=None if silent else object(), error="refused")]
    state = types.SimpleNamespace(**{"settled": True, "readable": True, "gate": (), "drives": (), **judged})
    monkeypatch.setattr(reading.deployment, "find", lambda *_args, **_more: found)
    monkeypatch.setattr(reading.probe, "probe", lambda *_args, **_more: views)
    monkeypatch.setattr(reading.health, "judge", lambda *_args, **_more: state)
    monkeypatch.setattr(reading.report, "report", lambda health, *_args, **_more: {"msg": msg, "settled": health.settled})


def result(**params: t.Any) -> dict:
    return reading.Reading(t.cast(t.Any, None), {**PARAMS, **params}).result()


def test_readings_must_agree_one_after_the_other(monkeypatch: pytest.MonkeyPatch) -> None:
    stand_in(monkeypatch)
    states = iter([True, False, True])
    monkeypatch.setattr(reading.health, "judge", lambda *_args, **_more: types.SimpleNamespace(settled=next(states)))
    assert result(readings=3)["settled"] is False
    assert next(states), "a third reading would change nothing"


class Drives:
    """Stand-ins for the surviving drives; `asked` is what the count was given."""

    asked: t.ClassVar[dict] = {}
    drives: t.ClassVar[list] = [types.SimpleNamespace(pod="minio-1", path="/export", files=9, error="")]

    def __init__(self, *_args: t.Any, **_more: t.Any) -> None:
        pass

    def parts_left(self, **asked: t.Any) -> dict:
        self.asked.update(asked)
        return {("b", "a", ""): Left(1, 2, 4, 7)}


def test_the_proof_counts_the_parts_and_knows_what_was_approved(monkeypatch: pytest.MonkeyPatch) -> None:
    stand_in(monkeypatch, lost=("minio-0",))
    monkeypatch.setattr(reading, "Survivors", Drives)
    proof = result(prove_readable=True)["proof"]
    assert (proof["ok"], proof["permitted"]["ok"], proof["given_up"], Drives.asked["max_objects"]) == (False, True, ["ns/minio/b/a"], 7)
    assert not result(prove_readable=True, given_up=[])["proof"]["permitted"]["ok"]


def test_a_count_that_breaks_off_proves_nothing(monkeypatch: pytest.MonkeyPatch) -> None:
    def broken(*_args: t.Any, **_more: t.Any) -> dict:
        raise reading.HaError("the connection broke")

    stand_in(monkeypatch)
    monkeypatch.setattr(Drives, "parts_left", broken)
    monkeypatch.setattr(reading, "Survivors", Drives)
    proof = result(prove_readable=True)["proof"]
    assert (proof["permitted"]["ok"], proof["error"]) == (False, "the connection broke")


def test_below_read_quorum_nothing_is_listed_and_the_gate_is_returned(monkeypatch: pytest.MonkeyPatch) -> None:
    """One call asks for the state, the counts and the proof, so what can't be had must not take the rest with it."""
    gate = (types.SimpleNamespace(sentence="one drive too few is left"), types.SimpleNamespace(sentence="b"))
    stand_in(monkeypatch, lost=("minio-0",), silent=True, settled=False, readable=False, gate=gate)
    monkeypatch.setattr(reading, "Survivors", lambda *_args, **_more: pytest.fail("the drives were listed"))
    found = result(count_objects=True, prove_readable=True)
    assert "buckets" not in found
    assert "one drive too few is left; b" in found["proof"]["error"]
    assert found["proof"]["permitted"]["ok"] is False


LACKING = {"bucket": "images", "object": "image-4", "version": "", "error": "2 of 4 parts are there"}


def healed(monkeypatch: pytest.MonkeyPatch, proof: dict, *, settled: bool = True, lost: tuple = (), check_mode: bool = False) -> tuple[dict, list]:
    """The result of the heal, and the folders that MinIO was told to heal."""
    told: list = []
    stand_in(monkeypatch, lost=lost, msg="minio-3 heals", settled=settled)
    monkeypatch.setattr(reading.Reading, "proof", lambda _self: proof)
    monkeypatch.setattr(reading.minio_heal, "heal", lambda _server, folders, **_kwargs: told.extend(folders) or {"objects": 1})
    return reading.heal(t.cast(t.Any, None), {**PARAMS, "check_mode": check_mode}), told


def of(*lacking: dict, count: int = 0, ok: bool = True) -> dict:
    return {"ok": ok, "reason": "1 of 9 objects has too few parts", "incomplete": list(lacking), "incomplete_count": count or len(lacking)}


def test_what_a_heal_left_out_is_healed_by_its_name(monkeypatch: pytest.MonkeyPatch) -> None:
    result, told = healed(monkeypatch, of(LACKING))
    assert (result["changed"], told) == (True, ["images/image-4"])
    assert "1 objects" in result["msg"]


@pytest.mark.parametrize("proof", [of(LACKING, count=21), of(LACKING, {**LACKING, "bucket": ".minio.sys"})])
def test_more_than_are_named_or_minio_s_own_make_it_heal_everything(monkeypatch: pytest.MonkeyPatch, proof: dict) -> None:
    assert healed(monkeypatch, proof)[1] == [""]


def test_nothing_lacks_a_part_or_nothing_may_be_changed(monkeypatch: pytest.MonkeyPatch) -> None:
    assert healed(monkeypatch, of()) == ({"changed": False, "msg": "ns/minio: no object lacks a part"}, [])
    result, told = healed(monkeypatch, of(LACKING), check_mode=True)
    assert (result["changed"], told) == (True, [])


@pytest.mark.parametrize(
    ("given", "words"),
    [
        ({"proof": of(LACKING, ok=False)}, "too few parts"),
        ({"proof": of(LACKING), "settled": False}, "minio-3 heals"),
        ({"proof": of(LACKING), "lost": ("minio-0",)}, "minio-3 heals"),
    ],
)
def test_nothing_is_healed_while_an_object_would_be_deleted_or_a_drive_is_away(monkeypatch: pytest.MonkeyPatch, given: dict, words: str) -> None:
    with pytest.raises(reading.HaError, match="Nothing was healed") as caught:
        healed(monkeypatch, **given)
    assert words in str(caught.value)


def test_the_remains_of_an_aborted_upload_are_spared_and_keep_no_other_object_from_its_heal(monkeypatch: pytest.MonkeyPatch) -> None:
    parts = {"1067": 1, "106": 3, "x/a b": 3, "x/c": 1, "y/a b": 3, "whole": 4, **{f"n{number:02}": 3 for number in range(30)}}
    asked: list = []
    stand_in(monkeypatch)
    monkeypatch.setattr(Drives, "parts_left", lambda *_args, **_more: {("b", name, ""): Left(count, 2, 4, 7) for name, count in parts.items()})
    monkeypatch.setattr(reading, "Survivors", Drives)
    monkeypatch.setattr(reading.minio_heal, "heal", lambda _server, folders, **_kwargs: asked.extend(folders))
    found = reading.heal(t.cast(t.Any, None), {**PARAMS, "check_mode": False, "spare_unreadable": True})
    # A heal covers every name that begins as the given one, and the whole folder of a name with a space.
    assert asked == [*(f"b/n{number:02}" for number in range(30)), "b/y"]
    assert "b/1067" in found["spared"]


GATE = {"ok": True, "decided": True, "starting": False}
# Seconds until a stand-in gives up on one that does not begin.
_PATIENCE = 5


class Connection:
    """A stand-in for a connection to the API server."""


def read(names: t.Sequence[str] = ("minio", "monitor-minio"), **params: t.Any) -> dict:
    asked = [{"namespace": "ns", "name": name} for name in names]
    return reading.read(Connection, {"deployments": asked, "progress_file": "", "prove_readable": False, "accept_unproven": False, **params})  # type: ignore[arg-type]


def test_each_is_read_while_the_others_are_and_over_its_own_connection(monkeypatch: pytest.MonkeyPatch) -> None:
    met = threading.Barrier(2, timeout=_PATIENCE)
    used: list[t.Any] = []

    def run(api: t.Any, params: dict, _progress: t.Any) -> dict:
        used.append(api)
        # Broken where no second read begins before this one has ended.
        met.wait()
        return {"msg": params["name"], "gate": GATE}

    monkeypatch.setattr(reading, "read_one", run)
    result = read()
    assert [(item["name"], item["error"]) for item in result["deployments"]] == [("minio", ""), ("monitor-minio", "")]
    assert result["msg"] == "minio; monitor-minio"
    assert len({id(api) for api in used}) == 2


def test_connections_are_made_one_after_the_other(monkeypatch: pytest.MonkeyPatch) -> None:
    """The Kubernetes client's files with certificates are not made for threads."""
    alone = threading.Lock()
    found: list[bool] = []

    def connect() -> Connection:
        found.append(alone.acquire(blocking=False))
        threading.Event().wait(0.05)
        if found[-1]:
            alone.release()
        return Connection()

    monkeypatch.setattr(reading, "read_one", lambda *_args: {"msg": "", "gate": GATE})
    asked = [{"namespace": "ns", "name": str(n), "prove_readable": False, "accept_unproven": False} for n in range(3)]
    reading.read(connect, {"deployments": asked, "progress_file": ""})  # type: ignore[arg-type]
    assert found == [True, True, True]


@pytest.mark.parametrize(("raised", "told"), [(reading.HaError("no pod answers"), "no pod answers"), (KeyError("spec"), "KeyError: 'spec'")])
def test_one_that_raises_hides_no_other(monkeypatch: pytest.MonkeyPatch, raised: Exception, told: str) -> None:
    def run(_api: t.Any, params: dict, _progress: t.Any) -> dict:
        if params["name"] == "minio":
            raise raised
        return {"msg": "well", "gate": GATE, "buckets": []}

    monkeypatch.setattr(reading, "read_one", run)
    result = read(prove_readable=True)
    first, second = result["deployments"]
    assert (first["error"], first["msg"], first["gate"]["ok"], first["settled"]) == (told, told, False, False)
    assert first["gate"]["sentences"] == [told]
    assert first["proof"]["permitted"]["ok"] is False
    # An unexpected error is a fault of the program.
    assert ("raise raised" in first.get("traceback", "")) is isinstance(raised, KeyError)
    assert second == {"namespace": "ns", "name": "monitor-minio", "error": "", "msg": "well", "gate": GATE, "buckets": []}
    assert (result["undecided"], result["starting"]) == (["ns/minio"], [])


def test_what_ends_the_program_ends_it(monkeypatch: pytest.MonkeyPatch) -> None:
    def run(*_args: t.Any) -> dict:
        raise KeyboardInterrupt

    monkeypatch.setattr(reading, "read_one", run)
    with pytest.raises(KeyboardInterrupt):
        read()


def test_those_that_are_not_decided_are_named(monkeypatch: pytest.MonkeyPatch) -> None:
    gates = {"a": {"decided": False, "starting": True}, "b": {"decided": False, "starting": False}, "c": {"decided": True, "starting": True}}
    monkeypatch.setattr(reading, "read_one", lambda _api, params, _progress: {"msg": "", "gate": gates[params["name"]]})
    result = read(["a", "b", "c"])
    assert (result["undecided"], result["starting"]) == (["ns/a", "ns/b"], ["ns/a"])


def test_each_has_its_own_line_in_the_file_of_progress(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    met = threading.Barrier(2, timeout=_PATIENCE)

    def run(_api: t.Any, params: dict, progress: t.Any) -> dict:
        for count in range(200):
            progress("files on {0}-1:/export".format(params["name"]), count)
            progress("files on {0}-2:/{1}".format(params["name"], count % 7), count)
        met.wait()
        return {"msg": "", "gate": GATE}

    monkeypatch.setattr(reading, "read_one", run)
    path = tmp_path / "progress"
    assert not any(item["error"] for item in read(progress_file=str(path))["deployments"])
    lines = path.read_text(encoding="utf-8").splitlines()
    assert [line.partition(": ")[0] for line in lines] == ["ns/minio", "ns/monitor-minio"]
    assert lines[0].startswith("ns/minio: 196 files on minio-2:/0; ") or "199 files on minio-1:/export" in lines[0]
    assert list(tmp_path.iterdir()) == [path]


def test_a_file_that_cannot_be_written_is_no_fault(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    monkeypatch.setattr(reading, "read_one", lambda _api, _params, progress: progress("read", 1) or {"msg": "", "gate": GATE})
    result = read(progress_file=str(tmp_path / "nowhere" / "progress"))
    assert not any(item["error"] for item in result["deployments"])
