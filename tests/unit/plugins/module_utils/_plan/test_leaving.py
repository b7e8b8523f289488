# SPDX-License-Identifier: GPL-3.0-or-later
"""The plan for a master that still lives: nothing is lost, the new one joins first, and what happens on the way changes the plan, not the end."""

from __future__ import annotations

import dataclasses
from typing import Any

import pytest
from ansible_collections.cloudpods.ha.plugins.module_utils._models.plan import Plan
from ansible_collections.cloudpods.ha.plugins.module_utils._plan import healers, leaving, moves, phases
from ansible_collections.cloudpods.ha.plugins.module_utils._restore import from_json
from ansible_collections.cloudpods.ha.plugins.module_utils._serialize import to_json
from ansible_collections.cloudpods.ha.tests.unit.plugins.stand_in_cluster import STORAGE, StandInCluster, pod_object

PROVIDERS = ("kubeadm", "k3s")
PODS = "/api/v1/pods"


def planned(cluster: StandInCluster, minio: Any = None, **fields: Any) -> Plan:
    seen = cluster.cluster(leaving=True)
    request = cluster.request(**{"leaving": True, "discard": (), **fields})
    made = leaving.planned(seen, request, minio or [])
    assert from_json(Plan, to_json(made)) == made
    return made


def codes(cluster: StandInCluster, **fields: Any) -> list[str]:
    return [refusal.code for refusal in planned(cluster, **fields).refusals]


@pytest.mark.parametrize("provider", PROVIDERS)
def test_the_new_master_joins_first_and_the_old_one_goes_last(provider: str) -> None:
    made = planned(StandInCluster(provider=provider, lives=True))
    assert (made.state, made.refusals) == ("needed", ())
    acting = ["join", "volume_move", "vip", "node_removal", "etcd_cleanup", "retire"]
    assert [phase.name for phase in made.phases] == ["prepare", "backup", *acting, "verify", "report"]
    assert (made.leaving, made.promote, made.outranks) == ("master-1.example.org", "master-2.example.org", 100)
    assert made.executor.host != made.leaving


def test_every_claim_keeps_its_data_and_none_is_approved_as_a_loss() -> None:
    cluster = StandInCluster(lives=True)
    made = planned(cluster)
    names = [(move.namespace, move.name, move.heals) for move in made.moves]
    databases = [("onecloud", "default-influxdb", False), ("onecloud", "default-victoria-metrics", False)]
    assert names == [*databases, ("onecloud-minio", "export-minio-0", True), ("onecloud-minio", "export-minio-1", True)]
    assert all(move.target == move.path and move.path.startswith(STORAGE) for move in made.moves)
    assert {step.risk for step in made.steps} == {"safe", "final"}
    assert "Lost for good: nothing" in made.text
    # Each drive of a MinIO is away by itself.
    assert [len(unit["moves"]) for unit in moves.units(to_json(made))] == [1, 1, 1, 1]
    assert "PLAN" in made.text[0]
    assert "master-1, which still lives, with master-4" in made.text[0]


def test_a_machine_that_no_longer_answers_is_replaced_as_a_lost_one_and_the_plan_says_so() -> None:
    cluster = StandInCluster()
    made = planned(cluster, healers.answers(cluster.minio()), discard=("onecloud/default-influxdb", "onecloud/default-victoria-metrics"))
    assert (made.state, made.leaving) == ("needed", "")
    assert "NOTE: master-1 was to leave while it lives" in " ".join(made.text)


@pytest.mark.parametrize(("change", "code"), [({"etcd_health": "no answer"}, "LEAVING_SICK"), ({"api_ready": "no answer"}, "LEAVING_SICK")])
def test_a_master_that_is_not_well_does_not_leave_while_it_lives(change: dict[str, Any], code: str) -> None:
    cluster = StandInCluster(lives=True)
    cluster.change_host("master-1", **change)
    assert code in codes(cluster)


def test_another_sick_master_keeps_it_in_place() -> None:
    cluster = StandInCluster(lives=True)
    cluster.change_member("master-3", healthy=False, error="no answer")
    assert {"MORE_THAN_ONE_LOST", "QUORUM_UNSAFE"} <= set(codes(cluster))


def test_a_pod_that_nothing_recreates_keeps_it_in_place() -> None:
    cluster = StandInCluster(lives=True)
    cluster.lists[PODS].append(pod_object("tools", "by-hand", "u", node="master-1"))
    assert codes(cluster) == ["LEAVING_PODS"]


def test_virtual_machines_keep_it_in_place_and_a_database_beside_kubernetes_is_told() -> None:
    cluster = StandInCluster(lives=True)
    cluster.change_host("master-2", guests=2)
    seen = dataclasses.replace(cluster.cluster(leaving=True), servers={"spec.mysql.host of the OnecloudCluster default": cluster.address["master-1"]})
    made = leaving.planned(seen, cluster.request(leaving=True, discard=()))
    assert made.refusals == ()
    assert [item for item in made.warnings if "Cloudpods' database is on master-1 and stays there" in item]
    cluster.change_host("master-1", guests=2)
    assert codes(cluster) == ["LEAVING_GUESTS"]


def test_a_volume_that_is_no_folder_is_refused_and_one_that_is_ignored_stays() -> None:
    cluster = StandInCluster(lives=True)
    for volume in cluster.lists["/api/v1/persistentvolumes"]:
        if volume["spec"]["claimRef"]["name"] == "default-influxdb":
            volume["spec"]["hostPath"]["path"] = "/dev/sdb"
    assert codes(cluster) == ["VOLUME_IMMOVABLE"]
    policy = {"namespace": "onecloud", "claim": "default-influxdb", "policy": "ignore", "reason": "not needed"}
    made = planned(cluster, policies=(policy, *cluster.policies))
    assert made.refusals == ()
    assert made.left_alone == ("onecloud/default-influxdb",)
    assert len(made.moves) == 3


def test_a_minio_that_is_not_whole_keeps_its_drives_where_they_are() -> None:
    cluster = StandInCluster(lives=True)
    asked = leaving.minios(cluster.cluster(leaving=True), cluster.request(leaving=True))
    assert asked == [{"namespace": "onecloud-minio", "name": "minio", "lost_claims": []}]
    told = {"deployments": [{"namespace": "onecloud-minio", "name": "minio", "gate": {"ok": True}, "converged": False, "msg": "a drive heals"}]}
    made = planned(cluster, healers.answers(told, asked))
    assert [item.code for item in made.refusals] == ["MINIO_UNSAFE"]
    assert planned(cluster, healers.answers({}, asked)).refusals[0].code == "MINIO_UNREADABLE"


def test_no_tag_leaves_out_a_phase_on_which_a_later_one_relies() -> None:
    made = planned(StandInCluster(lives=True))

    def chosen(run: list[str], skip: list[str] = []) -> phases.Choice:  # noqa: B006
        return phases.choose(made.state, made.phases, "", run_tags=run, skip_tags=skip)

    assert [item.name for item in chosen(["join"]).phases] == ["prepare", "backup", "join"]
    assert "without it" in chosen(["retire"]).refusal
    assert "after volume_move" in chosen(["all"], ["volume_move"]).refusal
    assert chosen(["all"]).phases == made.phases


def test_the_volumes_are_served_to_be_read_alone() -> None:
    made = to_json(planned(StandInCluster(lives=True)))
    served = moves.rsyncd(made)
    assert "read only = yes" in served
    assert [line for line in served.splitlines() if line.startswith("path")] == [f"path = {move['path']}" for move in made["moves"]]


def test_room_and_foreign_data_are_found_before_anything_is_copied() -> None:
    made = to_json(planned(StandInCluster(lives=True)))
    here = [{"size": 100, "entries": 3, "device": 1, "free": 0}] * 4
    there = {"size": 0, "entries": 0, "device": 7, "free": 441}
    assert moves.room(made, here, [there] * 4) == []
    assert [item.code for item in moves.room(made, here, [{**there, "free": 439}] * 4)] == ["DISK_SPACE"]
    assert [item.code for item in moves.room(made, here, [there, there, {**there, "entries": 1}, there])] == ["REPLACEMENT_HAS_DATA"]
    made["moves"][2]["begun"] = True
    assert moves.room(made, here, [there, there, {**there, "entries": 1}, there]) == []
