"""Removes the lost Node and its VolumeAttachments, if the Node is the planned one and its machine is silent."""
# Copyright (c) the cloudpods.ha authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import typing as t

from ansible_collections.cloudpods.ha.plugins.module_utils._errors import ApiRefused, HaError, ObjectChanged, Unsafe
from ansible_collections.cloudpods.ha.plugins.module_utils._format import DONE
from ansible_collections.cloudpods.ha.plugins.module_utils._k8s.cordon import cordon, uncordon
from ansible_collections.cloudpods.ha.plugins.module_utils._models.json import Json
from ansible_collections.cloudpods.ha.plugins.module_utils._plan import node_removal as judge
from ansible_collections.cloudpods.ha.plugins.plugin_utils.phase import Phase

_LEASES = "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases"
_ATTACHMENTS = "/apis/storage.k8s.io/v1/volumeattachments/"
# The control plane may update the Node between check and deletion, as by a taint after the cordon.
_ATTEMPTS = 5


class NodeRemoval(Phase):
    """Asks the API from the controller. From the survivor it probes the lost machine and reads etcd."""

    ACTS = "node_removal"
    OPTIONS: t.ClassVar[Json] = {
        "ports": {"type": "list", "elements": "int", "required": True},
        "drain_grace_period": {"type": "int", "default": 0},
        "disable_eviction": {"type": "bool", "default": False},
        "notice_timeout": {"type": "int", "default": 90},
        "timeout": {"type": "int", "default": 300},
        "delay": {"type": "int", "default": 5},
    }

    def carry_out(self) -> Json:
        self._api, self._lost = self.connect(), self.plan["lost"]
        self._path = "/api/v1/nodes/" + self._lost["name"]
        if self.plan.get("leaving"):
            # The machine lives, and its Node goes with it, by the role retire.
            if self.plan["drain"]:
                self._drain()
            return self._result(changed=self.plan["drain"], removed=False)
        found = self._check()
        if found.node and self.plan["drain"]:
            self._drain()
        removed = bool(found.node) and self._delete(found)
        attachments = {_ATTACHMENTS + item["name"]: item["uid"] for item in self.plan["attachments"]}
        detached = [path for path, uid in attachments.items() if self._api.delete(path, uid=uid)]
        if not self.dry:
            self._await_gone({self._path: self._lost.get("uid"), **attachments})
        return self._result(changed=removed or bool(detached), removed=removed)

    def _result(self, *, changed: bool, removed: bool) -> Json:
        # This role waits for no pod.
        return {"changed": changed, "result": {"removed": removed, "waits": self.waits, "pods_waited": 0}}

    def _check(self) -> judge.Found:
        """Wait until the Node looks dead, then prove that the machine is silent. Raises Unsafe if it answers."""
        found: t.Optional[judge.Found] = None

        def look() -> t.Tuple[bool, str]:
            nonlocal found
            found = None
            found = judge.find(self._api.get(self._path), leases=self._api.items(_LEASES), plan=self.plan)
            return found.alive is None, found.alive.observed if found.alive else ""

        # A machine that was powered off a moment ago looks alive for some time. One that returned does so until the wait ends.
        waited = self.until("the lost Node to be NotReady", "up to 40 s", self.options["notice_timeout"], look)
        if found is None:
            raise HaError(f"The Node {self._lost['name']} could not be read: {waited.observed.rstrip('.')}. Nothing was deleted.")
        if found.alive:
            raise Unsafe(found.alive.code, found.alive.observed + " Nothing was deleted.", found.alive.remedy)
        self._prove_silent(found.node or {})
        return found

    def _prove_silent(self, node: Json) -> None:
        plan, provider = self.plan, self.connection["provider"]
        if not provider and "k3s" in str(((node.get("status") or {}).get("nodeInfo") or {}).get("kubeletVersion")):
            # K3s removes the etcd member with the Node, and only a plan names that member.
            raise HaError("On K3s the role node_removal needs ha_plan and ha_connection.")
        if "probe" not in plan:
            addresses = (node.get("status") or {}).get("addresses") or []
            plan = {**plan, "probe": [item["address"] for item in addresses if item["type"] == "InternalIP"]}
        if plan["probe"]:
            judge.prove_silent(self.host.ask("port_probe", addresses=plan["probe"], ports=self.options["ports"]), plan=plan)
        if provider == "k3s" and node and not node["metadata"].get("deletionTimestamp"):
            answer = self.host.ask("etcd_member_info", **self.survivor)
            judge.prove_member_dead(answer.get("etcd") or {"error": str(answer.get("msg") or "")}, plan=plan)

    def _drain(self) -> None:
        """Evict all pods but those of DaemonSets and of the kubelet itself, also those without a controller: they are lost with the Node anyway."""
        self._api.patch(self._path, {"metadata": {"uid": self._lost["uid"]}, "spec": {"unschedulable": True}})
        if self.dry:
            return
        grace = self.options["drain_grace_period"] or None

        def look() -> t.Tuple[bool, str]:
            refused = ""
            pods = [pod for pod in self._api.items("/api/v1/pods", fieldSelector="spec.nodeName=" + self._lost["name"]) if judge.evictable(pod)]
            for pod in pods:
                meta = pod["metadata"]
                path = "/api/v1/namespaces/{namespace}/pods/{name}".format(**meta)
                try:
                    if meta.get("deletionTimestamp"):
                        continue
                    if self.options["disable_eviction"]:
                        self._api.delete(path, uid=meta["uid"], grace=grace)
                    else:
                        options = {"preconditions": {"uid": meta["uid"]}, **({"gracePeriodSeconds": grace} if grace else {})}
                        self._api.create(path + "/eviction", {"metadata": {key: meta[key] for key in ("namespace", "name")}, "deleteOptions": options})
                except (ApiRefused, ObjectChanged) as exc:
                    # A disruption budget, or a pod that is gone or new.
                    refused = f" ({exc})"
            return not pods, "; ".join(judge.described({"kind": "Pod", **pod}) for pod in pods) + refused

        waited = self.until("the evicted pods to end", "30 to 60 s", self.options["timeout"], look)
        if not waited.ready:
            raise HaError(
                f"{self._lost['name']} is not drained after {self.options['timeout']} s. Remaining pods: {waited.observed}. "
                + ("Find out what holds them, then run again." if self.plan.get("leaving") else "Power the machine off and run again without draining.")
            )
        self.show(DONE + "Drain the Node " + self._lost["name"])

    def _delete(self, found: judge.Found) -> bool:
        """Delete the Node in the version in which it was checked. Returns whether it was still there."""
        node, deleted = t.cast(Json, found.node), False
        cordons = not self.plan["drain"] and not node["spec"].get("unschedulable")
        try:
            if cordons:
                # The cordon is marked, so a later run can undo that of a killed run.
                cordon(self._api, node, lost=self._lost["name"])
            for _attempt in range(_ATTEMPTS):
                now = self._check().node
                if now is None:
                    return False
                try:
                    deleted = self._api.delete(self._path, uid=self._lost["uid"], version=now["metadata"]["resourceVersion"])
                except ObjectChanged:
                    continue
                return deleted
            raise HaError(
                f"The Node {self._lost['name']} changed between its check and its deletion, {_ATTEMPTS} times in a row. Nothing was deleted. Run again."
            )
        finally:
            # A machine that has come back stays schedulable.
            if cordons and not deleted:
                uncordon(self._api, lost=self._lost["name"])

    def _await_gone(self, planned: t.Mapping[str, t.Optional[str]]) -> None:
        """Wait for Node and attachments, not for the pods: phases that need them gone wait themselves."""

        def look() -> t.Tuple[bool, str]:
            found = [(self._api.get(path), uid) for path, uid in planned.items() if uid]
            left = [judge.described(item) for item, uid in found if item and item["metadata"]["uid"] == uid]
            return not left, "; ".join(left)

        waited = self.until("the Node and its attachments to go", "a few seconds", self.options["timeout"], look)
        if not waited.ready:
            raise HaError(
                f"{self._lost['name']} has objects left after {self.options['timeout']} s: {waited.observed}. "
                "An object without finalizers waits for a controller that does not run. A finalizer waits for its owner, which does not run or fails. "
                "Repair the controller or the owner (docs/runbook.md#a-node-that-hangs-in-its-deletion), then run again. Nothing was force-deleted."
            )
