"""Decides the next safe act that gives a claim the copy of its volume on another machine.

Whatever recreates claims and pods (a StatefulSet, an operator) may do so at any moment. Its Node is cordoned, so a new pod waits. The copy's volume is reserved
for the claim's name before the old claim is deleted, so the next claim of that name gets it, whoever makes it. Calls share no state.
"""
# Copyright (c) the cloudpods.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import typing as t
from dataclasses import dataclass

from ansible_collections.cloudpods.ha.plugins.module_utils._format import qualified
from ansible_collections.cloudpods.ha.plugins.module_utils._k8s.pure import copies
from ansible_collections.cloudpods.ha.plugins.module_utils._models.json import Json
from ansible_collections.cloudpods.ha.plugins.module_utils._models.kubernetes import Node, Pod
from ansible_collections.cloudpods.ha.plugins.module_utils._models.plan import Move
from ansible_collections.cloudpods.ha.plugins.module_utils._recovery.pure.models import Action, refuse, wait
from ansible_collections.cloudpods.ha.plugins.module_utils._recovery.pure.old_claim import FINISHED

RETAIN = "Retain"


@dataclass(frozen=True)
class Found:
    """The live objects of a move: the claim of that name, its old volume, the copy's volume, the pods that mount the claim, all Nodes."""

    claim: t.Optional[Json]
    volume: t.Optional[Json]
    copy: t.Optional[Json]
    pods: t.Tuple[Pod, ...]
    nodes: t.Tuple[Node, ...]


def stopping(move: Move, found: Found, leaving: str) -> Action:
    """The next act until no pod uses the volume on the machine `leaving`."""
    if found.claim is None or found.claim["metadata"]["uid"] != move.uid:
        return refuse("other_volume", f"{_label(move)} is not the claim that was planned.", "Make the plan again.")
    users = [pod for pod in found.pods if pod.node and pod.phase not in FINISHED]
    elsewhere = next((pod for pod in users if pod.node != leaving), None)
    if elsewhere is not None:
        return _in_use(move, elsewhere)
    if not users:
        return Action("done", "no pod uses it")
    node = next((item for item in found.nodes if item.name == leaving), None)
    if node is not None and not node.unschedulable:
        return wait(f"the Node {leaving} is not cordoned, so the pod {users[0].name} would return to it")
    if users[0].deleting:
        return wait(f"the pod {users[0].name} ends")
    return Action("evict", f"the pod {users[0].name} stops for the last difference", pod=users[0])


def giving(move: Move, found: Found) -> Action:
    """The next act until the claim has the copy, and nothing is left of the old volume but its folder."""
    claim, copy = found.claim, found.copy
    if claim is not None and claim["metadata"]["uid"] == move.uid:
        return _letting_go(move, found, claim)
    if copy is None:
        return refuse("other_volume", f"{_label(move)} is not the claim that was planned, and it has no copy.", "Make the plan again.")
    name = copy["metadata"]["name"]
    if claim is None:
        return Action("create_claim", f"nothing has recreated it yet; it gets {name}")
    volume_name = claim["spec"].get("volumeName")
    if claim["metadata"].get("deletionTimestamp"):
        return wait("the claim is being deleted")
    if not volume_name:
        return Action("bind_claim", f"a controller recreated it; it gets {name}")
    if volume_name != name:
        return refuse(
            "landed_elsewhere",
            f"{_label(move)} was recreated with the volume {volume_name}; its data are in {name}.",
            f"Delete that claim and its pod: {name} is reserved for the next claim of that name. Then run again.",
        )
    if (claim.get("status") or {}).get("phase") != "Bound":
        return wait(f"the claim is not bound to {name} yet")
    if found.volume is not None:
        if found.volume["metadata"].get("deletionTimestamp"):
            return wait(f"the old volume {move.pv_name} is being deleted")
        return Action("delete_volume", "the claim has the copy; the old folder stays where it is")
    return Action("settle", "the claim has the copy") if copies.kept(copy) else Action("done", f"it has {name}")


def running(found: Found) -> Action:
    """Whether the pods that mount the claim are Ready again."""
    left = [pod for pod in found.pods if not pod.ready and pod.phase not in FINISHED]
    since = found.claim["metadata"].get("creationTimestamp") or "" if found.claim else ""
    stale = next((pod for pod in left if not pod.node and not pod.deleting and pod.created < since), None)
    if stale is not None:
        # The controller recreates the pod at once. The scheduler would retry it after seconds, in old releases after a minute.
        return Action("delete_pod", f"the pod {stale.name} was made for the old claim, and was never scheduled", pod=stale)
    if left:
        return wait(f"the pod {left[0].name} is not Ready: {left[0].hint or left[0].phase}")
    return Action("done", "its pod is Ready" if found.pods else "nothing mounts it")


def _letting_go(move: Move, found: Found, claim: Json) -> Action:
    """The old claim is still there."""
    alive = {node.name for node in found.nodes}
    users = [pod for pod in found.pods if pod.node and pod.phase not in FINISHED]
    if claim["metadata"].get("deletionTimestamp"):
        return wait(f"the claim is being deleted; pods that mount it: {', '.join(pod.name for pod in users) or 'none'}")
    in_use = next((pod for pod in users if pod.node in alive), None)
    if in_use is not None:
        return _in_use(move, in_use)
    if users:
        return wait(f"the pod {users[0].name} of the lost node {users[0].node} is still registered; pod garbage collection deletes it")
    volume = found.volume
    if volume is None or claim["spec"].get("volumeName") != move.pv_name:
        return refuse("other_volume", f"{_label(move)} is not bound to {move.pv_name} as planned.", "Make the plan again.")
    if found.copy is None:
        return Action("create_copy", "the copy is whole; its volume is reserved for the claim")
    if volume["spec"].get("persistentVolumeReclaimPolicy") != RETAIN:
        return Action("retain", "the old data stay until the machine is wiped")
    return Action("delete_claim", f"the next claim of that name gets {found.copy['metadata']['name']}")


def _in_use(move: Move, pod: Pod) -> Action:
    return refuse("claim_in_use", f"the pod {pod.name} uses {_label(move)} on {pod.node}.", "Find out why it runs there, then run again.")


def _label(move: Move) -> str:
    return qualified(move.namespace, move.name)
