"""Takes a machine that was a master out of use, so that it can't act as one again."""
# Copyright (c) the cloudpods.ha authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import posixpath
import typing as t

from ansible_collections.cloudpods.ha.plugins.module_utils._distributions import K3S, KUBEADM
from ansible_collections.cloudpods.ha.plugins.module_utils._errors import HaError
from ansible_collections.cloudpods.ha.plugins.module_utils._format import DONE, qualified
from ansible_collections.cloudpods.ha.plugins.module_utils._former.volumes import lost_volumes
from ansible_collections.cloudpods.ha.plugins.module_utils._host.pure import retirement
from ansible_collections.cloudpods.ha.plugins.module_utils._host.residue import RETIRED
from ansible_collections.cloudpods.ha.plugins.module_utils._k8s.client import KubeApi
from ansible_collections.cloudpods.ha.plugins.module_utils._k8s.cluster import NODES
from ansible_collections.cloudpods.ha.plugins.module_utils._k8s.pure import parse
from ansible_collections.cloudpods.ha.plugins.module_utils._models.etcd import Etcd
from ansible_collections.cloudpods.ha.plugins.module_utils._models.json import Json
from ansible_collections.cloudpods.ha.plugins.module_utils._models.kubernetes import Node
from ansible_collections.cloudpods.ha.plugins.module_utils._models.residue import Residue, Unit
from ansible_collections.cloudpods.ha.plugins.module_utils._plan.composition import host_of, vip_of
from ansible_collections.cloudpods.ha.plugins.module_utils._plan.k3s_servers import Servers
from ansible_collections.cloudpods.ha.plugins.module_utils._plan.node_removal import described
from ansible_collections.cloudpods.ha.plugins.module_utils._restore import from_json
from ansible_collections.cloudpods.ha.plugins.plugin_utils import lock
from ansible_collections.cloudpods.ha.plugins.plugin_utils.phase import Phase, now

_ETC_UNITS = "/etc/systemd/system/"


class Membership(Phase):
    """What identifies the cluster and its masters, by the survivor that is the task's host."""

    def carry_out(self) -> Json:
        residue = self.do("control_plane_residue_info", provider=self.connection["provider"])["residue"]
        return {"changed": False, "ca_digest": residue["ca_digest"], "etcd": self.do("etcd_member_info", **self.survivor)["etcd"]}


class Retire(Phase):
    """The task's host is the machine. `plan` is empty, or that by which it leaves while it lives."""

    OPTIONS: t.ClassVar[Json] = {
        "host": {"type": "str", "required": True},
        "membership": {"type": "dict", "required": True},
        # As discovery reports them.
        "survivors": {"type": "list", "elements": "dict", "required": True},
        "take_over_lock": {"type": "bool", "default": False},
        "grace_seconds": {"type": "int", "default": 30},
        "settle_seconds": {"type": "int", "default": 15},
        "retries": {"type": "int", "default": 45},
        "delay": {"type": "int", "default": 2},
    }

    def carry_out(self) -> Json:
        api, provider, vip = self.connect(), self.connection["provider"], self.connection["vip"]
        name, membership = self.options["host"], self.options["membership"]
        machine = self._read()
        etcd = from_json(Etcd, membership["etcd"])
        decision = retirement.decide(machine, nodes=_nodes(api), etcd=etcd, vip=vip, ca_digest=membership["ca_digest"], provider=provider)
        if self.plan:
            self._refuse_needed(api)
        hosts = [host_of(item) for item in self.options["survivors"]]
        servers = list(Servers(hosts=hosts, vip=vip_of(hosts).address, lost=[machine.hostname, *machine.addresses]).corrections())
        if (decision.needed or servers) and not self.plan:
            # The lock keeps replacements out. A replacement that calls this phase already holds it.
            lock.hold(self.connection["kubeconfig"], take_over=self.options["take_over_lock"], check_mode=self.dry)
        moved: t.List[Json] = []
        if decision.needed:
            self._take_out_of_use(machine, moved)
            if decision.node_name:
                api.delete(f"{NODES}/{decision.node_name}", uid=decision.node_uid)
                self._did("delete", "deleted", "the Node " + decision.node_name)
        else:
            self.show(name + " is already harmless; nothing is changed there.")
        if not self.dry:
            self._prove_harmless(api, decision.node_name)
        if decision.needed:
            self.show(f"{name} still holds keys of the cluster: wipe it before it serves another purpose.")
        for host in hosts:
            if provider == K3S.name and not host.reachable:
                self.show(f"{host.name} could not be read, nor where its K3s joins.")
        for item in servers:
            self.show("{host} {0} from the next start of its K3s on at {url}".format("would join" if self.dry else "joins", **item))
        result = {"host": name, "needed": decision.needed, "node": decision.node_name, "moved": moved, "k3s_servers": servers, "waits": self.waits}
        return {"changed": decision.needed, "result": {**result, "vip": vip, "provider": provider, "api_path": self.connection["api_path"]}}

    def _refuse_needed(self, api: KubeApi) -> None:
        """Raise HaError if a claim still has its data on the machine alone."""
        lost = self.plan["lost"]
        found = lost_volumes(api, name=lost["name"], uid=lost["uid"], hostname_label=lost["hostname_label"])["claims"]
        needing = [name for name in (qualified(item["namespace"], item["name"]) for item in found) if name not in self.plan["left_alone"]]
        if needing:
            alone = "{0} alone has the data of {1}. Nothing was stopped. Run again, to make a new plan."
            raise HaError(alone.format(self.options["host"], ", ".join(needing)))

    def _take_out_of_use(self, machine: Residue, moved: t.List[Json]) -> None:
        """Stop what makes the machine a master, and move it aside. Nothing is destroyed."""
        provider, stamp = self.connection["provider"], RETIRED + now().replace("-", "").replace(":", "")
        aside = f"{machine.backups}/{stamp}"

        def set_aside(path: str, destination: str) -> None:
            self.changed = True
            for item in self.do("set_aside", path=path, destination=destination)["moved"]:
                moved.append(item)
                self._did("move", "moved", "{source} to {destination}".format(**item))

        # First, so that kubelet shuts keepalived, etcd and the API server down cleanly. With K3s it may hang, and etcd and the API server are K3s's own: they
        # end with its unit, and keepalived with the other pods.
        for path in machine.manifests:
            set_aside(path, f"{aside}/manifests/{posixpath.basename(path)}")
        if provider == KUBEADM.name and any(unit.active for unit in machine.units) and not self.dry:
            self._await_static_pods()
        self._end_units([unit for unit in machine.units if not unit.masked], lambda path: set_aside(path, f"{aside}/{posixpath.basename(path)}"))
        if machine.kubelet_config:
            set_aside(machine.kubelet_config, f"{aside}/{posixpath.basename(machine.kubelet_config)}")
        self.do("pod_processes", state="absent", grace_seconds=self.options["grace_seconds"])
        if not self.dry:
            left = self._read()
            if left.vip:
                # Keepalived was killed before it took the VIP off.
                self.do("ansible.builtin.command", argv=["ip", "address", "del", left.vip, "dev", left.vip_interface])
        if machine.etcd_data:
            set_aside(machine.etcd_data, f"{machine.etcd_data}.{stamp}")

    def _end_units(self, units: t.Sequence[Unit], set_aside: t.Callable[[str], None]) -> None:
        """Stop the units that start pods, and see to it that nothing starts them."""
        for unit in units:
            if unit.fragment:
                self.do("ansible.builtin.systemd_service", name=unit.name, state="stopped", enabled=False)
        for unit in units:
            # A unit file there prevents masking.
            if unit.fragment.startswith(_ETC_UNITS):
                set_aside(unit.fragment)
            self.do("ansible.builtin.systemd_service", name=unit.name, masked=True, daemon_reload=True)
            self._did("stop and mask", "stopped and masked", "the unit " + unit.name)

    def _await_static_pods(self) -> None:
        def look() -> t.Tuple[bool, str]:
            found = self.host.ask("control_plane_residue_info", vip=self.connection["vip"], provider=self.connection["provider"])
            return not found.get("serving", True), found.get("msg") or "no answer from the machine"

        waited = self.until("kubelet to stop etcd and the API server, and for the VIP to go", "10 to 30 s", self._limit, look)
        if not waited.ready:
            self.show(f"Kubelet did not stop the static pods. Their processes are terminated once kubelet is off. Last seen: {waited.observed}.")

    def _prove_harmless(self, api: KubeApi, node_name: str) -> None:
        """Raise HaError unless the machine and the cluster show nothing of the master."""
        pods: t.List[str] = []

        def gone() -> t.Tuple[bool, str]:
            pods[:] = [described({"kind": "Pod", **pod}) for pod in api.items("/api/v1/pods", fieldSelector="spec.nodeName=" + node_name)]
            return not pods, "; ".join(pods)

        if node_name:
            back = f"{NODES}/{node_name}"
            self.until("a kubelet that still runs to register again", "", self.options["settle_seconds"], lambda: (api.get(back) is not None, ""))
            # The control plane removes them some time after the Node. A run of replace_master would report them.
            waited = self.until("the pods of the deleted Node to go", "40 to 60 s", 2 * self._limit, gone)
            if not waited.ready and not pods:
                pods.append(f"its pods could not be read: {waited.observed}")
        machine = self._read()
        found = [*retirement.left(machine, nodes=_nodes(api), vip=self.connection["vip"], node_name=node_name), *pods]
        if found:
            raise HaError(f"{machine.hostname} is not harmless: {'; '.join(found)}. Run again, or power the machine off and delete its Node object.")

    @property
    def _limit(self) -> int:
        return int(self.options["retries"] * self.options["delay"])

    def _read(self) -> Residue:
        asked = {"vip": self.connection["vip"], "provider": self.connection["provider"]}
        return from_json(Residue, self.do("control_plane_residue_info", **asked)["residue"])

    def _did(self, would: str, did: str, what: str) -> None:
        self.show(f"would {would} {what}" if self.dry else f"{DONE}{did} {what}")


def _nodes(api: KubeApi) -> t.List[Node]:
    return [parse.node(item, leases=[], now="") for item in api.items(NODES)]
