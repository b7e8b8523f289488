"""Carries out a restoration on a survivor. Each act can be repeated, and undone until the cluster takes writes. Does not use Kubernetes, which can't answer.

The journal in the same folder records which acts were begun and done. An interrupted reset is restored from the copy and repeated, so a killed run ends like
an undisturbed one.
"""
# Copyright (c) the cloudpods.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

import contextlib
import fcntl
import glob
import json
import os
import re
import shutil
import time
import typing as t
import uuid

from ansible_collections.cloudpods.ha.plugins.module_utils._distributions import (
    API_PORT,
    ETCD_CLIENT_PORT,
    ETCD_PEER_PORT,
    K3S_PROGRAM,
    K3S_TOKEN,
    K3S_UNIT,
    K3S_UNIT_FILE,
    K3S_UNIT_FILES,
    LEFT_OUT,
    Provider,
    kubectl_argv,
)
from ansible_collections.cloudpods.ha.plugins.module_utils._endpoints import api_port, etcd_folder, text_of
from ansible_collections.cloudpods.ha.plugins.module_utils._errors import CommandFailed, HaError
from ansible_collections.cloudpods.ha.plugins.module_utils._etcd.data import lags, read
from ansible_collections.cloudpods.ha.plugins.module_utils._etcd.snapshot import inspect
from ansible_collections.cloudpods.ha.plugins.module_utils._host.facts import api_ready, etcd_health
from ansible_collections.cloudpods.ha.plugins.module_utils._host.processes import end_pod_processes, pod_processes, static_pods
from ansible_collections.cloudpods.ha.plugins.module_utils._host.residue import listening_ports
from ansible_collections.cloudpods.ha.plugins.module_utils._models.json import Json
from ansible_collections.cloudpods.ha.plugins.module_utils._quorum import copying, names, places
from ansible_collections.cloudpods.ha.plugins.module_utils._runner import Runner, output_of

FINISHED, PUT_BACK = "finished", "put back"
_LOOK = 1.0
# Seconds that a static pod has to end, as kubelet gives it.
_GRACE = 30.0
# Seconds until a controller manager that has just started notices that a kubelet is silent; 40 by default.
_NOTICED = 120
# K3s logs this, see pkg/etcd/etcd.go.
_K3S_DONE = "restart without --cluster-reset flag now"
# A unit may set the command in a drop-in; an empty value drops what was set before.
_EXEC_START = re.compile(r"^ExecStart=((?:[^\n]*\\\n)*[^\n]*)$", re.MULTILINE)


def journal(folder: str = names.FOLDER) -> Json:
    """The journal of the last restoration on this host, empty without one. Raises HaError for one that can't be read."""
    path = folder + "/journal.json"
    if not os.path.exists(path):
        return {}
    try:
        with open(path, encoding="utf-8") as stream:
            return dict(json.load(stream))
    except (OSError, ValueError, TypeError) as exc:
        raise HaError(f"{path} can't be read: {exc}") from None


class Restoration:
    """A restoration on this host. `patience` is the time limit of a wait in seconds."""

    def __init__(self, run: Runner, provider: Provider, *, folder: str = names.FOLDER, patience: float = 300, check_mode: bool = False) -> None:
        self.journal = journal(folder)
        self._run, self._provider, self._folder, self._patience, self._check_mode = run, provider, folder, patience, check_mode

    def begin(self, record: Json) -> None:
        """Open the journal of a new restoration. One of the same plan that was not closed goes on, and its own journal with it."""
        if self.journal and not self.journal.get("closed") and self.journal.get("covers") == record.get("covers"):
            return
        self._remove_former()
        self.journal = {**record, "begun": "", "done": [], "archive": {}, "closed": "", "etcd_folder": etcd_folder(self._provider)}
        self._write_journal()

    def carry_out(self, act: str) -> bool:
        """Carry out an act unless it is done. Returns whether anything was changed. Raises HaError."""
        if act in self.journal.get("done", ()) or self.journal.get("closed"):
            return False
        if self._check_mode:
            return True
        with self._alone():
            if act in self.journal["done"]:
                return True
            again, self.journal["begun"] = self.journal["begun"] == act, act
            self._write_journal()
            {
                names.STOP: self._stop,
                names.PARK: self._park,
                names.COPY: self._copy,
                names.RESET: lambda: self._reset(again=again),
                names.START: self._start,
                names.OPEN: self._open,
                names.CLOSE: self._close,
            }[act]()
            self.journal["done"].append(act)
            self._write_journal()
        return True

    @property
    def touched(self) -> t.Set[str]:
        """The acts that were begun."""
        return {*self.journal.get("done", ()), self.journal.get("begun", "")} - {""}

    def put_back(self) -> bool:
        """Restore the former state, unless the new cluster has taken writes. Returns whether it was put back. Raises HaError."""
        touched = self.touched
        if not touched or names.OPEN in touched or self.journal.get("closed"):
            return False
        if self._check_mode:
            return True
        with self._alone():
            self._stop()
            if touched & {names.RESET, names.START}:
                copying.put_back(self.journal["archive"], places.cleared(self._provider, self.journal["etcd_folder"]))
            self._start_pods(places.ETCD_POD, *places.PODS, places.KEEPALIVED)
            if not self._provider.etcd_in_pod:
                if names.PARK in touched:
                    output_of(self._run, ["systemctl", "enable", K3S_UNIT], program="systemctl")
                # K3s can't become ready without a quorum, so the start does not block.
                output_of(self._run, ["systemctl", "start", "--no-block", K3S_UNIT], program="systemctl")
            self.journal["closed"] = PUT_BACK
            self._write_journal()
        return True

    # The acts.

    def _stop(self) -> None:
        """Stop etcd, API server and controllers of this host."""
        ports = {ETCD_CLIENT_PORT, ETCD_PEER_PORT, API_PORT, api_port(self._provider)}
        self._keep_pods()
        if self._provider.etcd_in_pod:
            self._end_pods(places.ETCD_POD, *places.PODS)
        else:
            self._forget_reset()
            output_of(self._run, ["systemctl", "stop", K3S_UNIT], program="systemctl")
        self._wait(lambda: f"ports {_listed(ports & listening_ports())} are open" if ports & listening_ports() else "", "the control plane did not end")

    def _park(self) -> None:
        """Stop this master for good, since its member belongs to the old cluster: it must not take the VIP, nor start with the machine."""
        self._stop()
        if not self._provider.etcd_in_pod:
            output_of(self._run, ["systemctl", "disable", K3S_UNIT], program="systemctl")
        self._end_pods(places.KEEPALIVED)

    def _end_pods(self, *pods: str) -> None:
        """End static pods. A kubelet that started without an API server neither ends a static pod nor starts another of the same name.

        A restarted kubelet has forgotten these pods.
        """
        for name in pods:
            self._remove(os.path.join(self._provider.manifests, name))
        if self._provider.etcd_in_pod:
            output_of(self._run, ["systemctl", "restart", "kubelet"], program="systemctl")
        end_pod_processes(grace_seconds=_GRACE, find=lambda: static_pods([places.program(name) for name in pods]))

    def _copy(self) -> None:
        paths, skipped = places.copied(self._provider)
        more = (self._pods_folder,) if self._provider.etcd_in_pod else ()
        self.journal["archive"] = copying.archive((*paths, *more), self._folder + "/copy.tar.gz", skipped=skipped)

    def _reset(self, *, again: bool) -> None:
        """Make the member of this host the only one: start its own program with one more argument, or restore a snapshot."""
        if again:
            self._stop()
            copying.put_back(self.journal["archive"], places.cleared(self._provider, self.journal["etcd_folder"]))
        snapshot = self.journal.get("snapshot") or {}
        if snapshot:
            found = inspect(names.SNAPSHOT, sha256=snapshot["sha256"])
            if not found.valid:
                raise HaError(f"the snapshot can't be restored: {found.error}")
        elif lags(self.journal["etcd_folder"]):
            copying.snapshot(self.journal["etcd_folder"] + "/member/snap/db", names.SNAPSHOT)
            snapshot = {"own": True}
        if not self._provider.etcd_in_pod:
            self._reset_k3s(from_snapshot=bool(snapshot))
        elif snapshot:
            self._restore_snapshot()
        else:
            text = places.forced(text_of(os.path.join(self._pods_folder, places.ETCD_POD)))
            if not text:
                raise HaError(f"the command in the manifest {places.ETCD_POD} is not understood")
            self._write(os.path.join(self._provider.manifests, places.ETCD_POD), text)
            self._wait(self._etcd, "etcd did not start as a cluster of one member (its log: /var/log/pods/kube-system_etcd-*/etcd/)")
            self._stop()

    def _restore_snapshot(self) -> None:
        """Restore the snapshot in a static pod with etcd's image. That needs neither an API server nor etcd's tools on this host."""
        made = places.restored(self._folder)
        for folder in made:
            shutil.rmtree(folder, ignore_errors=True)
        manifest = text_of(os.path.join(self._pods_folder, places.ETCD_POD))
        text = places.restorer(manifest, folder=self._folder, token=f"restored-{uuid.uuid4().hex}")
        if not text:
            raise HaError(f"the manifest {places.ETCD_POD} names no image, or no name or peer address of its member")
        path = os.path.join(self._provider.manifests, places.RESTORER_POD)
        self._write(path, text)
        try:
            self._wait(self._restoring, "no program in the image of etcd restored the snapshot (logs: /var/log/pods/kube-system_cloudpods-ha-restore-*/)")
        finally:
            self._remove(path)
        target = self.journal["etcd_folder"]
        shutil.rmtree(target + "/member", ignore_errors=True)
        os.makedirs(target, mode=0o700, exist_ok=True)
        shutil.move(next(filter(_is_whole, made)) + "/member", target + "/member")
        for folder in made:
            shutil.rmtree(folder, ignore_errors=True)

    def _restoring(self) -> str:
        """Why the restored data can't be taken yet: kubelet starts the containers one after the other."""
        running = [str(process) for process in pod_processes() if process.program in places.RESTORER_PROGRAMS]
        if running:
            return f"still running: {', '.join(running)}"
        return "" if any(map(_is_whole, places.restored(self._folder))) else "none has left a whole database"

    def _reset_k3s(self, *, from_snapshot: bool) -> None:
        """Reset K3s through its unit, which provides its environment. The server URL is cleared: K3s refuses a reset while one is set."""
        command = _command() + " --server= --cluster-reset"
        if from_snapshot:
            # K3s would look for the file in S3 if its configuration names a bucket.
            command += f" --etcd-s3=false --cluster-reset-restore-path={names.SNAPSHOT}"
            token = text_of(names.SNAPSHOT_TOKEN)
            if token:
                # K3s reads what it keeps in etcd about itself with the token of that time, now and at each later start.
                command += f" --token-file={names.SNAPSHOT_TOKEN}"
                self._write(K3S_TOKEN, token)
        self._remove(places.K3S_RESET_FLAG)
        text = f"[Service]\nType=oneshot\nRestart=no\nExecStart=\nExecStart={command}\n"
        os.makedirs(os.path.dirname(places.K3S_DROP_IN), mode=0o755, exist_ok=True)
        self._write(places.K3S_DROP_IN, text)
        try:
            output_of(self._run, ["systemctl", "daemon-reload"], program="systemctl")
            argv, since = ["timeout", str(int(self._patience)), "systemctl", "start", K3S_UNIT], int(time.time())
            try:
                output_of(self._run, argv, program="k3s server --cluster-reset")
            except CommandFailed as exc:
                log = self._log(since)
                # Newer releases end with this as a fatal error.
                if not any(_K3S_DONE in line for line in log):
                    errors = [line for line in log if "level=fatal" in line or "level=error" in line]
                    raise HaError(f"{exc}. Its log says: {(errors or log or ['nothing'])[-1][:400]}") from exc
        finally:
            self._forget_reset()

    def _start(self) -> None:
        self._start_pods(places.ETCD_POD)
        self._wait(self._etcd, "etcd did not start again as before")

    def _open(self) -> None:
        """From here on the API server takes writes."""
        if self._provider.etcd_in_pod:
            self._start_pods(places.ETCD_POD, *places.PODS)
        else:
            output_of(self._run, ["systemctl", "start", "--no-block", K3S_UNIT], program="systemctl")
        self._wait(
            lambda: "" if api_ready(self._provider) == "ok" else api_ready(self._provider) or "it does not answer", "the API server did not become ready"
        )

    def _close(self) -> None:
        """Mark the Nodes of the masters that the cluster has forgotten, so that a replacement of one knows the others, and close the journal."""
        if self._provider.etcd_in_pod:
            # Kubelet may know newer resource versions than the restored cluster, and would wait for them.
            output_of(self._run, ["systemctl", "restart", "kubelet"], program="systemctl")
        self._wait(self._mark, "the Nodes of the forgotten masters could not be marked")
        with contextlib.suppress(HaError):
            # The dead masters are still Ready, since the API took no write after their death. A replacement requires them to be NotReady.
            self._wait(self._ready, "", patience=_NOTICED)
        self._remove(names.SNAPSHOT)
        self._remove(names.SNAPSHOT_TOKEN)
        self.journal["closed"] = FINISHED

    def _mark(self) -> str:
        """Mark these Nodes, and evict their pods: where most masters are down, Kubernetes evicts none, perhaps not even the cluster's DNS."""
        found = [item["metadata"]["name"] for item in self._forgotten()]
        for verb, mark in (("annotate", f"{LEFT_OUT}={self.journal['host']}"), ("taint", f"{LEFT_OUT}=true:NoExecute")):
            if found:
                self._kubectl(verb, "node", *found, mark, "--overwrite")
        return ""

    def _ready(self) -> str:
        """The forgotten masters that the API still reports as Ready."""
        conditions = [(item["metadata"]["name"], one) for item in self._forgotten() for one in item["status"].get("conditions") or ()]
        ready = [name for name, one in conditions if one["type"] == "Ready" and one["status"] == "True"]
        return f"still Ready: {', '.join(ready)}" if ready else ""

    def _forgotten(self) -> t.List[Json]:
        """The Nodes of the masters that the cluster has forgotten, by name or address: a snapshot may lack the names."""
        known = {*self.journal["left_out"], *(address for item in self.journal["others"] for address in item["addresses"])}
        found = [(item, {item["metadata"]["name"], *(one["address"] for one in item["status"].get("addresses") or ())}) for item in self._nodes()]
        return [item for item, own in found if own & known and item["metadata"]["name"] != self.journal["node"]]

    def _nodes(self) -> t.List[Json]:
        return t.cast("t.List[Json]", json.loads(self._kubectl("get", "nodes", "-o", "json"))["items"])

    def _kubectl(self, *words: str) -> str:
        # K3s brings it along, but not always under its own name.
        head = () if self._provider.etcd_in_pod else (K3S_PROGRAM,)
        argv = [*head, *kubectl_argv(self._provider, self.journal["ip"], api_port(self._provider)), *words]
        return output_of(self._run, argv, program="kubectl")

    # What they share.

    @property
    def _pods_folder(self) -> str:
        return self._folder + "/manifests"

    def _keep_pods(self) -> None:
        """Keep the manifests as they were before the first act. Later ones may be this program's own."""
        if os.path.isdir(self._pods_folder):
            return
        making = self._pods_folder + ".new"
        os.makedirs(making, mode=0o700, exist_ok=True)
        for name in (places.ETCD_POD, *places.PODS, places.KEEPALIVED):
            path = os.path.join(self._provider.manifests, name)
            if os.path.exists(path):
                self._write(os.path.join(making, name), text_of(path))
        os.rename(making, self._pods_folder)

    def _start_pods(self, *names: str) -> None:
        for name in names:
            text, path = text_of(os.path.join(self._pods_folder, name)), os.path.join(self._provider.manifests, name)
            if text and text_of(path) != text:
                self._write(path, text)

    def _etcd(self) -> str:
        """A linearizable read succeeds while all others are silent: then this member is the only one."""
        health = etcd_health(self._provider)
        return "" if health == "ok" else health or "it does not answer"

    def _log(self, since: int) -> t.List[str]:
        _rc, out, _err = self._run(["journalctl", "-u", K3S_UNIT, f"--since=@{since}", "-o", "cat", "--no-pager"])
        return out.splitlines()

    def _forget_reset(self) -> None:
        if os.path.exists(places.K3S_DROP_IN):
            self._remove(places.K3S_DROP_IN)
            output_of(self._run, ["systemctl", "daemon-reload"], program="systemctl")

    def _wait(self, obstacle: t.Callable[[], str], failure: str, *, patience: float = 0) -> None:
        """Check until no obstacle is left. Raises HaError with the last one."""
        end = time.monotonic() + (min(patience, self._patience) or self._patience)
        while True:
            try:
                why = obstacle()
            except HaError as exc:
                why = str(exc)
            if not why:
                return
            if time.monotonic() > end:
                raise HaError(f"{failure}: {why}")
            time.sleep(_LOOK)

    @contextlib.contextmanager
    def _alone(self) -> t.Iterator[None]:
        """An act of a killed run may still be running on this host; wait for its end."""
        with open(self._folder + "/busy", "w", encoding="ascii") as stream:
            end = time.monotonic() + 2 * self._patience
            while True:
                try:
                    fcntl.flock(stream, fcntl.LOCK_EX | fcntl.LOCK_NB)
                    break
                except OSError:
                    if time.monotonic() > end:
                        raise HaError("an act of an earlier run is still under way on this host") from None
                    time.sleep(_LOOK)
            # The earlier act may have written the journal meanwhile.
            self.journal = journal(self._folder)
            yield

    def _write_journal(self) -> None:
        self._write(self._folder + "/journal.json", json.dumps(self.journal, indent=2, sort_keys=True) + "\n")

    def _write(self, path: str, text: str) -> None:
        """Write a file for its owner alone, in one step. kubelet passes over names that begin with a dot."""
        folder, name = os.path.split(path)
        own = os.path.join(folder, f".{name}.cloudpods-ha")
        with os.fdopen(os.open(own, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600), "w", encoding="utf-8") as stream:
            stream.write(text)
            stream.flush()
            os.fsync(stream.fileno())
        os.rename(own, path)

    def _remove(self, path: str) -> None:
        with contextlib.suppress(FileNotFoundError):
            os.unlink(path)

    def _remove_former(self) -> None:
        """Make room: what an earlier restoration on this host kept is older than what is there now."""
        for name in ("copy.tar.gz", "copy.tar.gz.partial", "journal.json"):  # not the snapshot: it was brought for the restoration that begins
            self._remove(os.path.join(self._folder, name))
        for folder in (self._pods_folder, self._pods_folder + ".new"):
            for name in os.listdir(folder) if os.path.isdir(folder) else ():
                self._remove(os.path.join(folder, name))
            if os.path.isdir(folder):
                os.rmdir(folder)


def _is_whole(folder: str) -> bool:
    """Whether a restored data folder has all that etcd needs. The snapshot of raft's log is written last."""
    try:
        return bool(glob.glob(glob.escape(folder) + "/member/snap/*.snap")) and bool(read(folder).members)
    except HaError:
        return False


def _command() -> str:
    """The command with which the unit of this host starts K3s. Raises HaError without one."""
    unit = next((path for path in K3S_UNIT_FILES if os.path.exists(path)), K3S_UNIT_FILE)
    folder = K3S_UNIT_FILE + ".d"
    more = [os.path.join(folder, name) for name in sorted(os.listdir(folder)) if name.endswith(".conf")] if os.path.isdir(folder) else []
    found = [value.rstrip("\\ \t\n") for path in (unit, *more) for value in _EXEC_START.findall(text_of(path))]
    if not found or not found[-1]:
        raise HaError(f"the unit {unit} has no command")
    return t.cast(str, found[-1])


def _listed(ports: t.Iterable[int]) -> str:
    return ", ".join(str(port) for port in sorted(ports))
