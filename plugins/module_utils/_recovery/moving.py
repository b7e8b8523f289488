"""Takes claims that move to a state, one safe act of each after the other."""
# Copyright (c) the cloudpods.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import time
import typing as t

from ansible_collections.cloudpods.ha.plugins.module_utils._errors import ApiRefused, HaError, ObjectChanged
from ansible_collections.cloudpods.ha.plugins.module_utils._format import qualified
from ansible_collections.cloudpods.ha.plugins.module_utils._k8s.client import KubeApi
from ansible_collections.cloudpods.ha.plugins.module_utils._k8s.pure import copies, parse
from ansible_collections.cloudpods.ha.plugins.module_utils._k8s.pure.mounts import Mounts
from ansible_collections.cloudpods.ha.plugins.module_utils._models.json import Json
from ansible_collections.cloudpods.ha.plugins.module_utils._models.plan import Move
from ansible_collections.cloudpods.ha.plugins.module_utils._recovery.lost_claim import nodes
from ansible_collections.cloudpods.ha.plugins.module_utils._recovery.pure import handover
from ansible_collections.cloudpods.ha.plugins.module_utils._recovery.pure.models import Action, wait

VOLUMES = "/api/v1/persistentvolumes"
_PAUSE = 0.3
# The object has changed, or a disruption budget forbids the eviction for now. The next round reads it again.
_AGAIN = (404, 409, 429)


def advance(api: KubeApi, moves: t.Sequence[Move], *, state: str, leaving: str, replacement: str, seconds: float) -> Json:
    """Act until each claim is `stopped`, `moved` or `running`, one is refused, or the seconds are over: {changed, ended, refused, msg}. Raises HaError."""
    until, changed = time.monotonic() + seconds, False
    # The claims whose pod was deleted here, and is not there again yet.
    without: t.Set[str] = set()
    while True:
        acted, open_ones, lines = False, 0, []
        for move in moves:
            found = _read(api, move)
            action = _next(state, move, found, leaving)
            if found.pods:
                without.discard(move.uid)
            elif move.uid in without:
                action = wait("its pod is being recreated")
            if action.kind == "delete_pod":
                without.add(move.uid)
            lines.append(f"{qualified(move.namespace, move.name)}: {action.reason}{' ' + action.remedy if action.remedy else ''}")
            if action.kind == "refuse":
                return {"changed": changed or acted, "ended": True, "refused": True, "msg": lines[-1]}
            open_ones += action.kind != "done"
            if action.kind not in ("done", "wait"):
                acted = _act(api, move, found, action, leaving=leaving, replacement=replacement) or acted
        changed = changed or acted
        if not open_ones or time.monotonic() >= until:
            return {"changed": changed, "ended": not open_ones, "refused": False, "msg": "; ".join(lines)}
        time.sleep(0 if acted else _PAUSE)


def _next(state: str, move: Move, found: handover.Found, leaving: str) -> Action:
    if state == "stopped":
        return handover.stopping(move, found, leaving)
    return handover.giving(move, found) if state == "moved" else handover.running(found)


def _claims(move: Move) -> str:
    return f"/api/v1/namespaces/{move.namespace}/persistentvolumeclaims"


def _read(api: KubeApi, move: Move) -> handover.Found:
    """Read the objects of a move. The claim comes first: an older claim with a newer pod can only lead to waiting."""
    claim = api.get(f"{_claims(move)}/{move.name}")
    old = api.get(f"{VOLUMES}/{move.pv_name}")
    pods = Mounts((), api.items(f"/api/v1/namespaces/{move.namespace}/pods")).of(move.namespace, move.name)
    return handover.Found(
        claim=claim,
        volume=old if old is not None and old["metadata"]["uid"] == move.pv_uid else None,
        copy=api.get(f"{VOLUMES}/{copies.name_of(move.uid)}"),
        pods=tuple(parse.pod(item) for item in pods),
        nodes=nodes(api),
    )


def _act(api: KubeApi, move: Move, found: handover.Found, action: Action, *, leaving: str, replacement: str) -> bool:
    """Carry out one act. Whether something changed."""
    try:
        return _carried_out(api, move, found, action, leaving=leaving, replacement=replacement)
    except ObjectChanged:
        return False
    except ApiRefused as exc:
        if exc.status not in _AGAIN:
            raise
        return False


def _carried_out(api: KubeApi, move: Move, found: handover.Found, action: Action, *, leaving: str, replacement: str) -> bool:
    claim, old, copy = found.claim or {}, found.volume or {}, found.copy or {}
    if action.kind == "evict" and action.pod is not None:
        pod = action.pod
        body = {"metadata": {"namespace": pod.namespace, "name": pod.name}, "deleteOptions": {"preconditions": {"uid": pod.uid}}}
        api.create(f"/api/v1/namespaces/{pod.namespace}/pods/{pod.name}/eviction", body)
    elif action.kind == "delete_pod" and action.pod is not None:
        # In the version that was read: it may have been scheduled since.
        return api.delete(f"/api/v1/namespaces/{action.pod.namespace}/pods/{action.pod.name}", uid=action.pod.uid, version=action.pod.version)
    elif action.kind == "create_copy":
        node = next((item for item in found.nodes if item.name == replacement), None)
        if node is None:
            raise HaError(f"there is no Node {replacement}")
        api.create(VOLUMES, copies.volume(old, claim, lost=leaving, target=move.target, node=node))
    elif action.kind == "retain":
        api.replace(f"{VOLUMES}/{move.pv_name}", {**old, "spec": {**old["spec"], "persistentVolumeReclaimPolicy": handover.RETAIN}})
    elif action.kind == "delete_claim":
        return api.delete(f"{_claims(move)}/{move.name}", uid=move.uid)
    elif action.kind == "create_claim":
        api.create(_claims(move), copies.kept(copy)["claim"])
    elif action.kind == "bind_claim":
        api.replace(f"{_claims(move)}/{move.name}", {**claim, "spec": {**claim["spec"], "volumeName": copy["metadata"]["name"]}})
    elif action.kind == "delete_volume":
        return api.delete(f"{VOLUMES}/{move.pv_name}", uid=move.pv_uid)
    elif action.kind == "settle":
        api.replace(f"{VOLUMES}/{copy['metadata']['name']}", copies.settled(copy))
    return True
