# SPDX-License-Identifier: GPL-3.0-or-later
"""How the quorum comes back: which survivor, why, and every reason not to do it."""

from __future__ import annotations

import dataclasses
from typing import Any

import pytest
from ansible_collections.cloudpods.ha.plugins.module_utils._models.etcd import Member
from ansible_collections.cloudpods.ha.plugins.module_utils._models.host import Host, Keepalived
from ansible_collections.cloudpods.ha.plugins.module_utils._models.plan import Plan
from ansible_collections.cloudpods.ha.plugins.module_utils._models.quorum import EtcdData, Snapshot, Survivor, Wish
from ansible_collections.cloudpods.ha.plugins.module_utils._quorum.plan import plan, to_probe

PORTS = (22, 6443, 2379, 2380, 10250)
ROOM = 1 << 40


def members(count: int = 3) -> tuple[Member, ...]:
    return tuple(Member(f"a{number}", f"master-{number}", (f"https://192.0.2.1{number}:2380",), ()) for number in range(1, count + 1))


def survivor(number: int = 3, *, commit: int = 100, count: int = 3, **more: Any) -> Survivor:
    name, address = f"master-{number}", f"192.0.2.1{number}"
    host = Host(
        name=name,
        role="survivor",
        reachable=True,
        hostname=name,
        node_ip=address,
        addresses=(address,),
        provider="kubeadm",
        machine_id=f"m{number}",
        kubelet_version="v1.30.4",
        keepalived=Keepalived(90, "BACKUP", "1", "eth0", address, ("192.0.2.100",), "ab"),
    )
    data = EtcdData(f"a{number}", "c1", term=2, commit=commit, last=commit, revision=commit, members=members(count))
    return Survivor(host, data, copy_bytes=1 << 20, free_bytes=ROOM)._replace(**more)


def planned(*survivors: Survivor, open_at: tuple[str, ...] = (), silent: bool = True, **wish: Any) -> Plan:
    """The plan where all other addresses are silent but `open_at`; without `silent` none could be probed."""
    wanted = Wish(free_bytes=ROOM)._replace(**wish)
    closed = [f"{address}:{port}" for address in to_probe(survivors, wanted) for port in PORTS] if silent else []
    return plan(survivors, wanted, answers=open_at, closed=set(closed) - set(open_at))


def codes(made: Plan) -> list[str]:
    return [item.code for item in made.refusals]


def test_the_quorum_comes_back_from_the_one_survivor_and_the_better_way_is_named() -> None:
    made = planned(survivor())
    text = " ".join(" ".join(made.text).split())
    assert (made.state, made.executor.host, codes(made)) == ("needed", "master-3", [])
    assert made.journal["left_out"] == ["master-1", "master-2"]
    assert "BETTER, if any of master-1 and master-2 can still be brought back" in text
    assert "Pods go on running." in text
    assert f"-e restore_quorum_plan={made.id}" in text
    assert made.promote == "master-3"
    assert [step.known_as[0] for step in made.steps] == ["stop", "copy", "reset", "start", "open", "vip", "close"]


def test_of_two_survivors_of_five_the_one_whose_committed_data_are_newer_is_restored() -> None:
    made = planned(survivor(3, commit=100, count=5), survivor(4, commit=101, count=5))
    assert made.executor.host == "master-4"
    assert "Survivor: master-4: revision 101, raft term 2, index 101: chosen, since it has committed the most" in " ".join(" ".join(made.text).split())
    assert made.journal["parked"] == ["master-3"]
    assert made.journal["left_out"] == ["master-1", "master-2", "master-3", "master-5"]


def test_a_refused_plan_has_nothing_to_act_on() -> None:
    made = planned(survivor(has_quorum=True))
    assert (made.state, codes(made)) == ("refused", ["QUORUM_PRESENT"])
    assert made == Plan(state="refused", refusals=made.refusals, refused_text=made.refused_text, text=made.text)
    assert made.refused_text.endswith("Nothing was changed.")


DAMAGED = survivor(data=None, error="the data of etcd can't be read: its database has no valid head")
SNAPSHOT = Snapshot("/tmp/before.db", sha256="ab", size_bytes=1 << 20, taken="2026-03-01 10:11:12 UTC", revision=90, members=members())


def test_a_snapshot_is_restored_on_request_and_the_plan_says_from_when_it_is() -> None:
    assert codes(planned(DAMAGED)) == ["ETCD_DATA"]
    made = planned(DAMAGED, snapshot=SNAPSHOT)
    assert codes(made) == []
    assert "LOST FOR GOOD: what was written after 2026-03-01 10:11:12 UTC" in " ".join(" ".join(made.text).split())
    assert made.id != planned(DAMAGED, snapshot=SNAPSHOT._replace(sha256="cd")).id


def test_who_gives_a_snapshot_though_the_survivor_has_newer_data_is_told() -> None:
    text = " ".join(" ".join(planned(survivor(), snapshot=SNAPSHOT).text).split())
    assert "master-3 has newer data (revision 100, the snapshot 90): without restore_quorum_snapshot nothing is lost." in text


def test_a_master_that_answers_or_could_not_be_probed_ends_it_unless_it_is_fenced() -> None:
    answering = ("192.0.2.11:22",)
    assert codes(planned(survivor(), open_at=answering)) == ["MASTER_ANSWERS"]
    assert codes(planned(survivor(), open_at=answering, fenced=("master-1",))) == []
    assert codes(planned(survivor(), silent=False)) == ["MASTER_UNPROBED", "MASTER_UNPROBED"]
    assert codes(planned(survivor(), silent=False, fenced=("master-1", "master-2"))) == []
    assert codes(planned(survivor(), fenced=("master-9",))) == ["MASTER_UNKNOWN"]


def test_a_vip_that_answers_elsewhere_is_another_master() -> None:
    made = planned(survivor(), open_at=("192.0.2.100:6443",))
    assert codes(made) == ["MASTER_ANSWERS"]
    assert "The VIP answers at 192.0.2.100:6443" in made.refusals[0].observed


FULL = survivor(free_bytes=1)


@pytest.mark.parametrize(
    ("given", "wish", "code"),
    [
        ((), {}, "NO_SURVIVORS"),
        ((survivor(2), survivor(3)), {}, "QUORUM_REACHABLE"),
        ((survivor(4, count=5), survivor(3, count=5)._replace(data=EtcdData("a3", "c2", members=members(5)))), {}, "ETCD_SPLIT"),
        ((FULL,), {}, "RESTORE_ROOM"),
        ((survivor(),), {"free_bytes": 1}, "RESTORE_ROOM"),
        ((DAMAGED,), {"snapshot": Snapshot("/tmp/x.db", error="it has no hash")}, "RESTORE_SNAPSHOT"),
        ((survivor(resettable=False),), {}, "HOST_UNREADABLE"),
        ((survivor()._replace(host=Host(name="master-3", role="survivor", reachable=False, error="no route to host")),), {}, "SURVIVOR_UNREACHABLE"),
        ((survivor()._replace(host=survivor().host._replace(foreign_etcd="https://192.0.2.50:2379")),), {}, "ETCD_EXTERNAL"),
    ],
)
def test_every_other_reason_not_to_restore(given: tuple[Survivor, ...], wish: dict[str, Any], code: str) -> None:
    made = planned(*given, **wish)
    assert codes(made) == [code]
    assert made.steps == ()


def test_a_run_goes_on_where_one_was_killed_and_does_nothing_after_the_end() -> None:
    first = planned(survivor())
    begun = {**first.journal, "done": ["stop", "copy"], "begun": "reset", "closed": ""}
    made = planned(survivor(journal=begun, data=None))
    assert (made.state, made.id) == ("resume", first.id)
    # Until the reset is done, each run makes sure that the controller has the copy too.
    assert [step.known_as[0] for step in made.steps] == ["copy", "reset", "start", "open", "vip", "close"]
    later = planned(survivor(journal={**begun, "done": ["stop", "copy", "reset"]}))
    assert [step.known_as[0] for step in later.steps] == ["start", "open", "vip", "close"]
    alone = survivor(journal={**begun, "closed": "finished"}, has_quorum=True)
    ended = planned(alone, inventory=("site one/" + "x" * 60,))
    assert (ended.state, ended.steps) == ("nothing_to_do", ())
    command = "ansible-playbook cloudpods.ha.replace_master -i 'site one/{0}' -e replace_master_lost=master-{1}"
    assert [line.strip() for line in ended.text if "replace_master_lost" in line] == [command.format("x" * 60, number) for number in (1, 2)]
    joined = alone._replace(data=alone.data and alone.data._replace(members=(*members(), members(4)[3])))
    assert planned(joined).text == ("NOTHING TO DO: etcd has its quorum, with 2 members: master-3, master-4",)
    assert dataclasses.replace(ended, text=(), journal={}, executor=first.executor) != first
    # What was put back is as it was.
    again = planned(survivor(journal={**begun, "closed": "put back"}))
    assert (again.state, again.id) == ("needed", first.id)
