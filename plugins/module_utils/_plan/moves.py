"""Which claims keep their data when their master leaves, in which order they move, and whether there is room for them. Pure."""
# Copyright (c) the cloudpods.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import dataclasses
import posixpath
import typing as t

from ansible_collections.cloudpods.ha.plugins.module_utils._format import human, qualified
from ansible_collections.cloudpods.ha.plugins.module_utils._k8s.pure.volumes import HOST_FOLDERS
from ansible_collections.cloudpods.ha.plugins.module_utils._models.cluster import Cluster
from ansible_collections.cloudpods.ha.plugins.module_utils._models.json import Json
from ansible_collections.cloudpods.ha.plugins.module_utils._models.kubernetes import Claim, Copy, ObjectRef, Owner
from ansible_collections.cloudpods.ha.plugins.module_utils._models.plan import ClaimPlan, Move, Request, Step
from ansible_collections.cloudpods.ha.plugins.module_utils._models.refusal import Refusal
from ansible_collections.cloudpods.ha.plugins.module_utils._plan import policy

# More than what the volumes hold, for what is written to them meanwhile.
_SPARE = 1.1


def decided(cluster: Cluster, request: Request) -> t.Tuple[t.List[Move], t.List[ClaimPlan], t.List[Refusal]]:
    """The claims that move, in their order; those that the operator's policy leaves alone; and why others can't move."""
    found, kept, refusals = [], [], []
    for claim in cluster.claims:
        # What the table says of a claim without a workload is about its loss.
        asked = dataclasses.replace(claim, mounted_by=claim.mounted_by or (Owner("StatefulSet", claim.namespace, claim.name, ""),))
        plan = policy.plan_claim(asked, request.policies, cluster.cloudpods)
        obstacle = _obstacle(claim)
        label = qualified(claim.namespace, claim.name)
        if plan.policy == "ignore":
            kept.append(dataclasses.replace(plan, owner=claim.mounted_by[0] if claim.mounted_by else None))
        elif plan.code == "VOLUME_AMBIGUOUS":
            observed = f"It is not certain that the data of {label} (volume {claim.pv_name}) are on the machine that leaves: {plan.reason}."
            remedy = "Find out where they are. If this claim is to be left alone, set ignore in replace_master_claim_policies."
            refusals.append(Refusal("VOLUME_AMBIGUOUS", observed, remedy))
        elif obstacle:
            refusals.append(
                Refusal(
                    "VOLUME_IMMOVABLE",
                    f"The volume {claim.pv_name} of {label} can't move to the replacement: {obstacle}.",
                    "Move its data by hand, or set ignore in replace_master_claim_policies: then they stay on the machine that leaves.",
                )
            )
        else:
            found.append(_move(claim, plan, cluster, request))
    # A claim is between two volumes for a moment, and then seems to have none.
    there = {claim.uid for claim in cluster.claims}
    found += [item for item in copied(cluster) if item.uid not in there]
    return sorted(found, key=lambda item: (item.heals, item.group, item.unit, item.name)), kept, refusals


def copied(cluster: Cluster) -> t.List[Move]:
    """The claims that only have to get the copy of their volume, which is whole."""
    return [_rest(item) for item in cluster.copies]


def without_copied(cluster: Cluster) -> Cluster:
    """The cluster without the claims that get a whole copy of their volume: nothing of them is lost."""
    safe = {item.uid for item in cluster.copies}
    return dataclasses.replace(cluster, claims=tuple(claim for claim in cluster.claims if claim.uid not in safe))


def _rest(copy: Copy) -> Move:
    label = qualified(copy.namespace, copy.name)
    return Move(
        namespace=copy.namespace,
        name=copy.name,
        uid=copy.uid,
        pv_name=copy.pv_name,
        pv_uid=copy.pv_uid,
        path="",
        target=copy.path,
        unit=label,
        group=label,
        begun=True,
        copied=True,
    )


def _move(claim: Claim, plan: ClaimPlan, cluster: Cluster, request: Request) -> Move:
    target = posixpath.join(request.storage_path, posixpath.basename(claim.path)) if request.storage_path else claim.path
    journal = cluster.journal or {}
    earlier = [] if journal.get("finished") else journal.get("moves") or []
    return Move(
        namespace=claim.namespace,
        name=claim.name,
        uid=claim.uid,
        pv_name=claim.pv_name,
        pv_uid=claim.pv_uid,
        path=claim.path,
        target=target,
        unit=qualified(claim.namespace, plan.pod) if plan.pod else plan.group,
        group=plan.group,
        size_bytes=claim.size_bytes,
        heals=plan.policy == "heal",
        begun=any((item["uid"], item["target"]) == (claim.uid, target) for item in earlier),
    )


def _obstacle(claim: Claim) -> str:
    """Why a volume can't be copied, or its pods can't be stopped for it; empty if it can."""
    if claim.volume_kind not in HOST_FOLDERS or not claim.path or claim.path.startswith("/dev/") or not claim.path.isprintable():
        return f"it is no folder of the machine, but of the kind {claim.volume_kind or 'unknown'}"
    if claim.deleting_seconds is not None:
        return "the claim is being deleted"
    stubborn = next((owner for owner in claim.mounted_by if owner.kind in ("DaemonSet", "Pod")), None)
    if stubborn is not None:
        why = "which nothing recreates on another machine" if stubborn.kind == "Pod" else "whose pod returns to this machine at once"
        return f"it is mounted by the {stubborn.kind} {stubborn.name}, {why}"
    return ""


def steps(moves: t.Sequence[Move], host: str) -> t.Iterator[Step]:
    """A step for each claim that keeps its data. `host` is the replacement."""
    for move in moves:
        act = "let the claim have the copy of its volume, which is whole" if move.copied else f"move the volume to {move.target} on {host}"
        yield Step(
            "volume_move",
            act,
            (ObjectRef("PersistentVolumeClaim", move.namespace, move.name, move.uid), ObjectRef("PersistentVolume", "", move.pv_name, move.pv_uid)),
            known_as=("give_copy" if move.copied else "move_volume", move.path, host, move.target),
        )


def units(plan: Json) -> t.List[Json]:
    """The moves of a plan by what stops together: {name, heals, namespace, workload, moves}."""
    found: t.Dict[str, Json] = {}
    for move in plan.get("moves") or []:
        unit = found.setdefault(
            move["unit"],
            {"name": move["unit"], "heals": move["heals"], "namespace": move["namespace"], "workload": move["group"].partition("/")[2], "moves": []},
        )
        unit["moves"].append(move)
    return list(found.values())


def room(plan: Json, source: t.Sequence[Json], target: t.Sequence[Json]) -> t.List[Refusal]:
    """Why the volumes can't be copied to the replacement; empty if they can.

    `source` and `target` are the results of folder_info for the folders of each move that has to be copied, in the plan's order, on either machine.
    """
    found: t.List[Refusal] = []
    need: t.Dict[int, Json] = {}
    host = plan["replacement"]["host"]
    for move, here, there in zip([move for move in plan["moves"] if not move["copied"]], source, target):
        label = qualified(move["namespace"], move["name"])
        if there["entries"] and not move["begun"]:
            found.append(
                Refusal(
                    "REPLACEMENT_HAS_DATA",
                    f"{move['target']} on {host} is not empty, but the volume of {label} is to be copied there.",
                    "Find out whose it is, and move it away.",
                )
            )
        # Folders of one disk share its room.
        disk = need.setdefault(there["device"], {"free": there["free"], "wanted": 0, "folder": posixpath.dirname(move["target"])})
        disk["wanted"] += max(0, int(here["size"] * _SPARE) - there["size"])
    for disk in need.values():
        if disk["wanted"] > disk["free"]:
            found.append(
                Refusal(
                    "DISK_SPACE",
                    f"{host} has {human(disk['free'])} free under {disk['folder']}; the volumes that move there need {human(disk['wanted'])}.",
                    "Free some space, or mount a larger disk there.",
                )
            )
    return found


def rsyncd(plan: Json) -> str:
    """The configuration of the rsync that serves these volumes, and nothing else, to be read: a module for each, by the claim's UID."""
    lines = ["use chroot = yes", "uid = 0", "gid = 0", "read only = yes", "list = yes", "munge symlinks = no", "numeric ids = yes", "reverse lookup = no"]
    for move in plan["moves"]:
        if not move["copied"]:
            lines += [f"[{move['uid']}]", f"path = {move['path']}"]
    return "\n".join(lines) + "\n"
