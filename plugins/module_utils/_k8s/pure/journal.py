"""The journal as an object of the cluster: reads it from its ConfigMap, and decides whether it may be written. Pure."""
# Copyright (c) the cloudpods.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import json
import typing as t

from ansible_collections.cloudpods.ha.plugins.module_utils import _stored
from ansible_collections.cloudpods.ha.plugins.module_utils._errors import HaError, Unsafe
from ansible_collections.cloudpods.ha.plugins.module_utils._k8s.pure.parse import moment
from ansible_collections.cloudpods.ha.plugins.module_utils._models.json import Json
from ansible_collections.cloudpods.ha.plugins.module_utils._models.kubernetes import ObjectRef
from ansible_collections.cloudpods.ha.plugins.module_utils._models.plan import ClaimPlan, Move
from ansible_collections.cloudpods.ha.plugins.module_utils._restore import fits

NAMESPACE = "kube-system"
PATH = f"/api/v1/namespaces/{NAMESPACE}/configmaps"
_LABELS = {"ha.cloudpods.org/journal": "replacement"}
# Not a part of the journal: the resource version of the ConfigMap from which it was read.
_VERSION = "version"
_Text = t.Optional[str]
_Texts = t.Optional[t.Tuple[str, ...]]
_Mappings = t.Optional[t.Tuple[t.Mapping[str, t.Any], ...]]
# What is known of the lost node, as a run writes it; what is listed first is always there.
_IDENTITY = {"name": str, "addresses": t.Tuple[str, ...], "hostname_label": str, "uid": str}
_LOST: t.Mapping[str, t.Any] = {
    "member_id": _Text,
    "machine_id": _Text,
    "outer_addresses": _Texts,
    "labels": t.Optional[t.Mapping[str, str]],
    "taints": _Mappings,
    "annotations": t.Optional[t.Mapping[str, str]],
}
_PARTS: t.Mapping[str, t.Any] = {
    "replacement": _Text,
    "node": _Text,
    "claims": t.Optional[t.Tuple[ClaimPlan, ...]],
    "minio": t.Optional[t.Mapping[str, t.Mapping[str, t.Any]]],
    "before": t.Optional[t.Mapping[str, t.Any]],
    "approved": _Text,
    "touched": t.Optional[t.Tuple[ObjectRef, ...]],
    "backup": t.Optional[t.Mapping[str, t.Any]],
    "joining": t.Optional[t.Mapping[str, t.Any]],
    "credentials": t.Optional[t.Mapping[str, _Mappings]],
    "phases": t.Optional[t.Mapping[str, t.Mapping[str, t.Any]]],
    "leaving": t.Optional[bool],
    "moves": t.Optional[t.Tuple[Move, ...]],
    "finished": _Text,
}
_BACKUP = ("host", "path", "controller_path", "sha256", "objects_path", "taken")


def name(lost: str) -> str:
    """Name of the ConfigMap."""
    return f"cloudpods-ha-{lost}"


def parse(configmap: Json) -> Json:
    """The journal of an earlier run in today's shape, with its `version`. Raises Unsafe for an unreadable one: it is never an empty journal."""
    where = f"{NAMESPACE}/{configmap['metadata']['name']}"
    try:
        state = json.loads((configmap.get("data") or {})["state"])
    except (KeyError, TypeError, ValueError, RecursionError):
        state = None
    if isinstance(state, dict):
        wanted = _stored.newer(_stored.JOURNAL, state.get("format"), state.get("release"))
        if wanted:
            raise Unsafe(
                "JOURNAL_UNREADABLE",
                f"The journal in the ConfigMap {where} was written by a newer release of cloudpods.ha than this one, {_stored.RELEASE}.",
                f"Replace masters of this cluster with {wanted}. Leave the journal as it is.",
            )
    try:
        state = _stored.opened(_stored.JOURNAL, state) if isinstance(state, dict) else None
        damaged = _damaged(state)
    except ValueError:
        damaged = ["format"]
    if damaged and not _is_history(state, damaged):
        raise Unsafe(
            "JOURNAL_UNREADABLE",
            f"The journal in the ConfigMap {where} can't be read: {damaged[0]} has an unknown form.",
            "Repair the journal, or delete it if no replacement is in progress.",
        )
    return with_version({key: value for key, value in state.items() if key not in damaged}, configmap)


def with_version(state: Json, configmap: t.Optional[Json]) -> Json:
    """The journal with the version of its ConfigMap."""
    return {**state, _VERSION: str(((configmap or {}).get("metadata") or {}).get("resourceVersion") or "")}


def configmap(lost: str, state: Json, *, found: t.Optional[Json]) -> t.Optional[Json]:
    """The ConfigMap to write; None if `found` says the same already. Raises Unsafe if `found` is not the version that the journal was read in.

    Without a version, no run had begun this replacement when the plan was made. Raises HaError for a journal that no later run could read.
    """
    damaged = _damaged(state)
    if damaged:
        raise HaError(f"refusing to write a journal that no later run could read: {damaged[0]} has an unknown form")
    known = str(state.get(_VERSION) or "")
    content = {key: value for key, value in state.items() if key != _VERSION}
    version = str(found["metadata"].get("resourceVersion") or "") if found else ""
    if known != version and not (found and not known and _is_of_an_earlier_loss(parse(found), content)):
        raise changed(lost)
    if found and known and parse(found) == with_version(content, found):
        return None
    metadata: t.Dict[str, t.Any] = {"name": name(lost), "namespace": NAMESPACE, "labels": _LABELS}
    if found:
        metadata["resourceVersion"] = version
    return {
        "apiVersion": "v1",
        "kind": "ConfigMap",
        "metadata": metadata,
        "data": {"state": json.dumps(_stored.marked(_stored.JOURNAL, content), sort_keys=True)},
    }


def changed(lost: str) -> Unsafe:
    """The refusal to overwrite another run's journal."""
    return Unsafe(
        "JOURNAL_CHANGED", f"Another run wrote the journal of {lost} after this plan was made.", "The plan is out of date, so this run stops. Run again."
    )


def _damaged(state: t.Any) -> t.List[str]:
    """The parts of a journal that are damaged."""
    if not isinstance(state, dict):
        return ["its state"]
    lost = state.get("lost")
    if not isinstance(lost, dict) or not (_fit(_IDENTITY, lost) and _fit(_LOST, lost)):
        return ["lost"]
    found = [key for key, kind in _PARTS.items() if not fits(kind, state.get(key))]
    backup = state.get("backup")
    if backup and "backup" not in found and not all(isinstance(backup.get(key), str) for key in _BACKUP):
        found.append("backup")
    if "phases" not in found and not all(_is_timed(marks) for marks in (state.get("phases") or {}).values()):
        found.append("phases")
    return found


def _fit(kinds: t.Mapping[str, t.Any], values: Json) -> bool:
    return all(fits(kind, values.get(key)) for key, kind in kinds.items())


def _is_timed(marks: Json) -> bool:
    """Whether the times of a phase are times, and its waits are {what, seconds}."""
    try:
        moment(marks.get("started"))
        moment(marks.get("finished"))
    except (TypeError, ValueError, AttributeError):
        return False
    return fits(_Mappings, marks.get("waits"))


def _is_history(state: t.Any, damaged: t.Sequence[str]) -> bool:
    """Whether these parts describe a finished replacement: they are dropped, so that they don't block the next plan."""
    return isinstance(state, dict) and bool(state.get("finished")) and not {"lost", "finished", "node"} & set(damaged)


def _is_of_an_earlier_loss(old: Json, new: Json) -> bool:
    return bool(old.get("finished")) and old["lost"].get("uid") != (new.get("lost") or {}).get("uid")
