"""Makes the objects with which a claim gets the copy of its volume: a volume that is reserved for it, and the new claim. Pure.

The volume of the copy keeps what is needed to go on, as an annotation, until the claim has it: a run may be killed between any two writes, and the machine
with the old volume may be gone by then.
"""
# Copyright (c) the cloudpods.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import json
import typing as t

from ansible_collections.cloudpods.ha.plugins.module_utils._k8s.pure.volumes import HOST_FOLDERS, HOSTNAME_LABEL, SELECTED_NODE
from ansible_collections.cloudpods.ha.plugins.module_utils._models.json import Json
from ansible_collections.cloudpods.ha.plugins.module_utils._models.kubernetes import Copy, Node

MOVES = "ha.cloudpods.org/moves"
# What the control plane wrote on the old objects about their binding.
_OF_BINDING = ("pv.kubernetes.io/bind-completed", "pv.kubernetes.io/bound-by-controller", "volume.kubernetes.io/selected-node")


def name_of(claim_uid: str) -> str:
    """The name of the copy's volume: one for each claim, so that a later run knows it again."""
    return "moved-" + claim_uid


def volume(old: Json, claim: Json, *, lost: str, target: str, node: Node) -> Json:
    """A volume like `old` whose data are in the folder `target` of `node`. It is reserved for the next claim of that name, whoever makes it."""
    meta, spec = old["metadata"], old["spec"]
    source = next(key for key in HOST_FOLDERS if spec.get(key))
    annotations = {key: value for key, value in (meta.get("annotations") or {}).items() if key not in _OF_BINDING}
    if SELECTED_NODE in annotations:
        annotations[SELECTED_NODE] = node.name
    name = name_of(claim["metadata"]["uid"])
    kept = {"lost": lost, "uid": claim["metadata"]["uid"], "pv_name": meta["name"], "pv_uid": meta["uid"], "claim": _anew(claim, name)}
    where = {"key": HOSTNAME_LABEL, "operator": "In", "values": [node.hostname_label]}
    return {
        "apiVersion": "v1",
        "kind": "PersistentVolume",
        "metadata": {"name": name, "labels": meta.get("labels") or {}, "annotations": {**annotations, MOVES: json.dumps(kept)}},
        "spec": {
            **{key: value for key, value in spec.items() if key not in ("claimRef", "nodeAffinity", source)},
            source: {**spec[source], "path": target},
            # Without a UID: a controller may make the claim before this collection does.
            "claimRef": {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "namespace": claim["metadata"]["namespace"], "name": claim["metadata"]["name"]},
            "nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchExpressions": [where]}]}},
        },
    }


def _anew(claim: Json, volume_name: str) -> Json:
    """The manifest of a claim like this one, for another volume."""
    meta = claim["metadata"]
    annotations = {key: value for key, value in (meta.get("annotations") or {}).items() if key not in _OF_BINDING}
    kept = {key: meta[key] for key in ("namespace", "name", "labels", "ownerReferences") if meta.get(key)}
    return {
        "apiVersion": "v1",
        "kind": "PersistentVolumeClaim",
        "metadata": {**kept, "annotations": annotations},
        "spec": {**claim["spec"], "volumeName": volume_name},
    }


def kept(copy: Json) -> Json:
    """What the copy's volume keeps of the move: {lost, uid, pv_name, pv_uid, claim}; empty once the claim has it to the end."""
    text = (copy["metadata"].get("annotations") or {}).get(MOVES)
    return t.cast(Json, json.loads(text)) if text else {}


def settled(copy: Json) -> Json:
    """The copy's volume as one like any other."""
    annotations = {key: value for key, value in copy["metadata"]["annotations"].items() if key != MOVES}
    return {**copy, "metadata": {**copy["metadata"], "annotations": annotations}}


def copy_of(obj: Json, lost: str) -> t.Optional[Copy]:
    """The record of a volume that is a copy from the machine `lost`, which its claim does not have to the end; None for any other."""
    known = kept(obj)
    if known.get("lost") != lost:
        return None
    spec, claim = obj["spec"], known["claim"]["metadata"]
    return Copy(
        namespace=claim["namespace"],
        name=claim["name"],
        uid=known["uid"],
        pv_name=known["pv_name"],
        pv_uid=known["pv_uid"],
        volume=obj["metadata"]["name"],
        node=spec["nodeAffinity"]["required"]["nodeSelectorTerms"][0]["matchExpressions"][0]["values"][0],
        path=next(spec[key]["path"] for key in HOST_FOLDERS if spec.get(key)),
        made=obj["metadata"].get("creationTimestamp") or "",
    )
