"""The parts of a join that ask several at once: the API from the controller, and the task's host."""
# Copyright (c) the cloudpods.ha authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import base64
import contextlib
import functools
import typing as t

from ansible.errors import AnsibleConnectionFailure
from ansible_collections.cloudpods.ha.plugins.module_utils._distributions import K3S, K3S_STATE, KUBEADM
from ansible_collections.cloudpods.ha.plugins.module_utils._errors import HaError, several
from ansible_collections.cloudpods.ha.plugins.module_utils._join import admission
from ansible_collections.cloudpods.ha.plugins.module_utils._join.credentials import of_join
from ansible_collections.cloudpods.ha.plugins.module_utils._join.pure.cluster_status import with_endpoint
from ansible_collections.cloudpods.ha.plugins.module_utils._k8s.client import connect
from ansible_collections.cloudpods.ha.plugins.module_utils._k8s.cluster import NODES, nodes_and_time
from ansible_collections.cloudpods.ha.plugins.module_utils._k8s.pure.parity import parity
from ansible_collections.cloudpods.ha.plugins.module_utils._models.json import Json
from ansible_collections.cloudpods.ha.plugins.module_utils._private import write
from ansible_collections.cloudpods.ha.plugins.module_utils._serialize import to_json
from ansible_collections.cloudpods.ha.plugins.module_utils._vip.manifest import for_new_host
from ansible_collections.cloudpods.ha.plugins.plugin_utils.etcd_cleanup import edit_cluster_status
from ansible_collections.cloudpods.ha.plugins.plugin_utils.join_wait import LIMITS, JoinWait
from ansible_collections.cloudpods.ha.plugins.plugin_utils.phase import ModuleFailed, Phase

_BOOTSTRAP = "/etc/kubernetes/bootstrap-kubelet.conf"


class Admission(Phase):
    """Asks the API server whether the replacement may take the lost node's place. Nothing is written."""

    def carry_out(self) -> Json:
        removes = "node_removal" in [phase["name"] for phase in self.plan["phases"]]
        names = {"lost": self.plan["lost"]["name"] if removes else "", "replacement": "" if self.plan["joined"] else self.plan["replacement"]["name"]}
        provider, version = self.connection["provider"], self.connection["kubernetes_version"]
        # A client in check mode would not send the dry runs.
        api = connect(self.connection["kubeconfig"])
        found = list(admission.refusals(api, provider=provider, kubernetes_version=version, **names))
        if found:
            return {"failed": True, "changed": False, **several(found)}
        return {
            "changed": False,
            "node_secret": admission.node_secret(api, provider, names["replacement"]),
            "protects_kernel": admission.protects_kernel(api, provider, version),
        }


class Credentials(Phase):
    """Finds the Secrets of a join, as the module join_credentials. With a `file` it revokes them, and removes that file from the task's host."""

    OPTIONS: t.ClassVar[Json] = {
        "description": {"type": "str", "required": True},
        "recorded": {"type": "dict", "required": True},
        "file": {"type": "path", "default": ""},
    }

    def carry_out(self) -> Json:
        file, known = self.options["file"], {key: self.options["recorded"].get(key) or [] for key in ("before", "made")}
        found = of_join(self.connect(), description=self.options["description"], revokes=bool(file), **known)
        if file:
            # The file is useless without the credentials, so an unreachable host may keep it.
            with contextlib.suppress(AnsibleConnectionFailure):
                self.do("ansible.builtin.file", path=file, state="absent")
        # What a run makes and revokes is no change.
        return {**found, "changed": False}


class Reset(JoinWait):
    """Undoes an interrupted join on the task's host, the replacement."""

    OPTIONS: t.ClassVar[Json] = {**LIMITS, "cri_socket": {"type": "str", "default": ""}, "etcd_folder": {"type": "str", "default": ""}}

    def carry_out(self) -> Json:
        provider, resets = self.connection["provider"], self.plan["reset"]
        if resets or provider == K3S.name:
            self.changed = True
            if provider == K3S.name:
                # K3s stops first, or it would keep joining while its member is removed.
                stopped = self.host.ask("ansible.builtin.systemd_service", name="k3s", state="stopped")
                if stopped.get("failed") and "Could not find the requested service" not in str(stopped.get("msg")):
                    raise ModuleFailed(stopped)
            else:
                socket = ["--cri-socket", self.options["cri_socket"]] if self.options["cri_socket"] else []
                self.do("ansible.builtin.command", argv=["kubeadm", "reset", "--force", "--skip-phases=remove-etcd-member", *socket])
            # The processes of pods outlive K3s and kubelet.
            self.do("pod_processes", state="absent")
            # With the data of a member that was removed no new one starts. kubeadm would remove it in the phase that is skipped; K3s's node password stays.
            for path in K3S_STATE if provider == K3S.name else [(self.options["etcd_folder"] or KUBEADM.etcd_data) + "/member"]:
                self.do("ansible.builtin.file", path=path, state="absent")
        # The interrupted join may have registered the Node, which stays Ready for a while after its kubelet was stopped. kubeadm would refuse to join.
        waited = self.wait_for(["down"] if resets and provider == KUBEADM.name else [])
        return {**waited, "changed": self.changed}


class ByHand(JoinWait):
    """Shows the instructions for a join by hand, and waits for the Node."""

    OPTIONS: t.ClassVar[Json] = {**LIMITS, "instructions": {"type": "list", "elements": "str", "required": True}}

    def carry_out(self) -> Json:
        lines = self.options["instructions"]
        for line in ["", *lines, ""]:
            self.show(line)
        write([self.connection["directory"]], {"join-by-hand.txt": ("\n".join(lines) + "\n").encode()}, check_mode=self.dry)
        return {**self.wait_for(["node"]), "changed": True}


class Parity(JoinWait):
    """Makes the replacement, the task's host, equal to the survivors, once its API server is ready."""

    OPTIONS: t.ClassVar[Json] = LIMITS

    def carry_out(self) -> Json:
        waited = self.wait_for(["host"])
        if waited.get("failed"):
            return waited
        api, host, name = self.connect(), waited["host"], self.plan["replacement"]["name"]
        lost = (self.plan["lost"] or {}).get("name") or ""
        nodes = {node.name: node for node in nodes_and_time(api, lost)[0]}
        if name not in nodes:
            raise HaError(f"The Node {name} is gone again. Run again.")
        found = parity(nodes[name], [node for node in nodes.values() if node.control_plane and node.name not in (name, lost)])
        if found.differs:
            api.patch(f"{NODES}/{name}", to_json({"metadata": {"labels": found.labels}, "spec": {"taints": found.taints}}))
        edited = ""
        if self.connection["provider"] == KUBEADM.name:
            # kubeadm does both last, so a join that was cut may lack them: the endpoint before Kubernetes 1.22, and since 1.18 the end of the kubeconfig with
            # the token. kubelet has its own certificate by now.
            edited = edit_cluster_status(api, [functools.partial(with_endpoint, node=name, address=host["advertise_address"], port=host["api_port"])])
            self.do("ansible.builtin.file", path=_BOOTSTRAP, state="absent")
        return {**waited, "changed": found.differs or bool(edited), "labels": dict(found.labels)}


class Keepalived(Phase):
    """Makes the keepalived manifest of the replacement, as BACKUP, from that of the task's host. The result holds its password."""

    OPTIONS: t.ClassVar[Json] = {"interface": {"type": "str", "required": True}}

    def carry_out(self) -> Json:
        found = self.do("vip_info", address=self.connection["vip"], provider=self.connection["provider"])["vip"]
        text = base64.b64decode(self.host.content(found["manifest"])).decode()
        made = for_new_host(text, self.plan["replacement"]["ip"], self.options["interface"])
        return {"changed": False, "files": [{"path": found["manifest"], "content": made, "mode": found["manifest_mode"]}]}
