"""Backups: a proven snapshot of etcd on the controller, with what a restore needs beside it."""
# Copyright (c) the cloudpods.ha authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import contextlib
import os
import pathlib
import typing as t

from ansible.errors import AnsibleConnectionFailure
from ansible_collections.cloudpods.ha.plugins.module_utils import _stored
from ansible_collections.cloudpods.ha.plugins.module_utils._distributions import HOST_BACKUPS, K3S, KUBEADM
from ansible_collections.cloudpods.ha.plugins.module_utils._errors import HaError
from ansible_collections.cloudpods.ha.plugins.module_utils._etcd.pure.snapshot_verdict import not_reusable, token_path
from ansible_collections.cloudpods.ha.plugins.module_utils._etcd.snapshot import inspect
from ansible_collections.cloudpods.ha.plugins.module_utils._k8s.client import KubeApi
from ansible_collections.cloudpods.ha.plugins.module_utils._models.json import Json
from ansible_collections.cloudpods.ha.plugins.module_utils._private import as_json, write
from ansible_collections.cloudpods.ha.plugins.module_utils._serialize import to_json
from ansible_collections.cloudpods.ha.plugins.plugin_utils.phase import Phase, now

_CLAIMS, _VOLUMES = ("v1", "PersistentVolumeClaim"), ("v1", "PersistentVolume")


class Snapshots(Phase):
    """The survivor takes the snapshots, as the task's host."""

    OPTIONS: t.ClassVar[Json] = {"directory": {"type": "path", "required": True}, "timeout": {"type": "int", "required": True}}

    def take(self, name: str) -> Json:
        """Take a snapshot, copy it to the controller and prove the copy. Raises HaError."""
        host, folder = self.plan["executor"]["host"], self.options["directory"]
        write([folder], {})
        taken = self.do("etcd_snapshot", **self.survivor, name=name + ".db", timeout=self.options["timeout"])
        copy = pathlib.Path(folder, name + ".db")
        # The copy is private from its first byte on, and gets its name once it is complete.
        partial = copy.with_suffix(".partial")
        write([folder], {partial.name: b""})
        try:
            self.host.fetch(taken["path"], str(partial))
            copied = inspect(str(partial), sha256=taken["sha256"])
            if not copied.valid:
                raise HaError(
                    f"The copy on the controller differs from the snapshot of {host}: {copied.error}. "
                    "Check the disk of the controller, then run again. Nothing was changed."
                )
            if self.connection["provider"] == K3S.name:
                # K3s encrypts its bootstrap data in etcd with the token: without the token the snapshot can't be restored.
                write([folder], {name + ".token": self.do("k3s_server_info", hidden=True)["server"]["token"].encode() + b"\n"})
            partial.replace(copy)
        finally:
            partial.unlink(missing_ok=True)
        kept = ("path", "sha256", "revision", "revision_read", "size_bytes", "taken")
        return {"host": host, **{key: taken[key] for key in kept}, "controller_path": str(copy)}


class Backup(Snapshots):
    """The backup before a replacement, with the objects that it will delete. One that is still good is kept."""

    OPTIONS: t.ClassVar[Json] = {**Snapshots.OPTIONS, "previous": {"type": "dict", "required": True}}

    def carry_out(self) -> Json:
        previous, lost, started = self.options["previous"], self.plan["lost"], now()
        reason = self._outdated(previous)
        if not reason:
            self.show("The backup of {taken} is still good ({controller_path}); no new one is taken.".format(**previous))
        else:
            self.show(reason + " A new one is needed.")
        if self.dry or not reason:
            return {"changed": False, "result": previous}
        name = f"before-replacing-{lost['name']}-{stamp(started)}"
        taken = self.take(name)
        objects = dump(self.connect(), self.plan)
        write([self.options["directory"]], {name + ".json": as_json(_stored.marked(_stored.BACKUP, objects))})
        # Used alone, the role finds the UID of the lost node in the dump.
        uids = [item["metadata"]["uid"] for item in objects["objects"] if (item["kind"], item["metadata"]["name"]) == ("Node", lost["name"])]
        result = {
            **taken,
            "objects_path": str(pathlib.Path(taken["controller_path"]).with_suffix(".json")),
            "lost": {"name": lost["name"], "uid": lost.get("uid", next(iter(uids), ""))},
            "times": {"started": started, "finished": now()},
        }
        return {"changed": True, "result": result}

    def _outdated(self, previous: Json) -> str:
        """Why a new backup is needed."""
        copy, original = t.cast(Json, {}), t.cast(Json, {})
        host, provider = self.plan["executor"]["host"], self.connection["provider"]
        if previous:
            copy = to_json(inspect(previous.get("controller_path") or "", sha256=previous.get("sha256") or ""))
            # A snapshot taken on another survivor is not read: that survivor may have failed since.
            if previous.get("host") == host and previous.get("path"):
                original = self.host.ask("etcd_snapshot_info", path=previous["path"], sha256=previous.get("sha256") or "").get("snapshot") or {}
        beside = [previous.get("objects_path") or "", token_path(previous.get("controller_path") or "")]
        # An empty file counts as missing.
        present = [path for path in beside if os.path.isfile(path) and os.path.getsize(path)]
        return not_reusable(previous, lost=self.plan["lost"], executor=host, provider=provider, copy=copy, original=original, present=present)


class Insurance(Snapshots):
    """A snapshot of a healthy cluster, for the day on which no master has a quorum. Nothing stays on the master."""

    OPTIONS: t.ClassVar[Json] = {**Snapshots.OPTIONS, "keep": {"type": "int", "required": True}, "pki": {"type": "bool", "required": True}}

    def carry_out(self) -> Json:
        etcd = self.do("etcd_member_info", **self.survivor, fail_when_unreadable=True)["etcd"]
        if self.dry:
            return {"changed": False, "result": {}}
        folder, provider = pathlib.Path(self.options["directory"]), self.connection["provider"]
        # Several clusters may share a folder, and each keeps its own.
        own = "masters-" + etcd["cluster_id"]
        name = f"{own}-{stamp(now())}"
        pki = self.options["pki"] and provider == KUBEADM.name
        try:
            taken = self.take(name)
            if pki:
                self._fetch_pki(name)
        finally:
            # Files left on the master would fill etcd's disk.
            with contextlib.suppress(AnsibleConnectionFailure):
                for ending in (".db", ".pki.tar.gz"):
                    self.host.ask("ansible.builtin.file", path=f"{HOST_BACKUPS}/{name}{ending}", state="absent")
        described = {"provider": provider, "cluster_id": etcd["cluster_id"], "etcd_version": etcd["version"], "members": [m["name"] for m in etcd["members"]]}
        described.update({key: taken[key] for key in ("host", "taken", "sha256", "revision", "size_bytes")})
        write([str(folder)], {name + ".json": as_json(described)})
        for path in older([str(path) for path in folder.glob(own + "-*")], self.options["keep"]):
            pathlib.Path(path).unlink(missing_ok=True)
        self.show("")
        self.show("Snapshot of etcd, read back: " + taken["controller_path"])
        beside = "With the K3s token beside it. " if provider == K3S.name else "With the PKI beside it. " if pki else ""
        self.show(beside + "It holds every Secret of the cluster: keep the folder private.")
        return {"changed": True, "result": {**described, "controller_path": taken["controller_path"]}}

    def _fetch_pki(self, name: str) -> None:
        packed, folder = f"{HOST_BACKUPS}/{name}.pki.tar.gz", self.options["directory"]
        # The archive goes beside the snapshot, into a folder that only root can read.
        self.do("ansible.builtin.command", argv=["tar", "--create", "--gzip", "--file", packed, "--directory", "/etc/kubernetes", "pki"])
        write([folder], {name + ".pki.tar.gz": b""})
        self.host.fetch(packed, f"{folder}/{name}.pki.tar.gz")


def stamp(time: str) -> str:
    """A time for the name of a file."""
    return time.replace("-", "").replace(":", "")


def older(paths: t.Sequence[str], keep: int) -> t.List[str]:
    """The files of all snapshots but the newest ones. Their names end with the time; each has files of the same name with other endings."""
    names = sorted({_stem(path) for path in paths if path.endswith(".db")}, reverse=True)[: max(1, keep)]
    return [path for path in sorted(paths) if _stem(path) not in names]


def _stem(path: str) -> str:
    folder, _slash, name = path.rpartition("/")
    return folder + "/" + name.partition(".")[0]


def dump(api: KubeApi, plan: Json) -> Json:
    """All claims and volumes, and the objects that the plan will delete or change, by one request for each kind."""
    wanted = plan["backup"]
    found = {kind: _all(api, *kind) for kind in {_CLAIMS, _VOLUMES, *((item["api_version"], item["kind"]) for item in wanted)}}
    objects = planned([item for items in found.values() for item in items], wanted)
    return {"lost": plan["lost"]["name"], "planned": wanted, "objects": objects, "claims": found[_CLAIMS], "volumes": found[_VOLUMES]}


def _all(api: KubeApi, version: str, kind: str) -> t.List[Json]:
    """All objects of a kind, as a restore needs them: in a list of the API they lack version and kind."""
    group = ("/apis/" if "/" in version else "/api/") + version
    served = (api.get(group) or {}).get("resources") or []
    names = [item["name"] for item in served if item["kind"] == kind and "/" not in item["name"]]
    return [{"apiVersion": version, "kind": kind, **item} for name in names[:1] for item in api.items(f"{group}/{name}")]


def planned(objects: t.Sequence[Json], wanted: t.Sequence[Json]) -> t.List[Json]:
    """The objects that a plan names: by UID, or by name where it has none."""
    uids = {item["uid"] for item in wanted if item.get("uid")}
    names = {(item["kind"], item.get("namespace") or "", item["name"]) for item in wanted if not item.get("uid")}

    def name(item: Json) -> t.Tuple[str, str, str]:
        return item["kind"], item["metadata"].get("namespace") or "", item["metadata"]["name"]

    return [item for item in objects if item["metadata"]["uid"] in uids or name(item) in names]
