"""Reads MinIOs: their state, the counts of their objects, and the proof that these are readable. Lets one heal the objects that lack parts."""
# Copyright (c) the cloudpods.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import concurrent.futures
import contextlib
import dataclasses
import os
import threading
import time
import traceback
import typing as t

from ansible_collections.cloudpods.ha.plugins.module_utils._errors import HaError
from ansible_collections.cloudpods.ha.plugins.module_utils._format import qualified
from ansible_collections.cloudpods.ha.plugins.module_utils._k8s.client import KubeApi
from ansible_collections.cloudpods.ha.plugins.module_utils._k8s.pod_exec import exec_in_pod
from ansible_collections.cloudpods.ha.plugins.module_utils._minio import deployment, objects, probe
from ansible_collections.cloudpods.ha.plugins.module_utils._minio import heal as minio_heal
from ansible_collections.cloudpods.ha.plugins.module_utils._minio.http import check_imports, tunnel_to
from ansible_collections.cloudpods.ha.plugins.module_utils._minio.pure import health, proof, report
from ansible_collections.cloudpods.ha.plugins.module_utils._minio.pure.info import Drive, PodView, merge
from ansible_collections.cloudpods.ha.plugins.module_utils._minio.pure.parts import INTERNAL, Key, Left
from ansible_collections.cloudpods.ha.plugins.module_utils._minio.survivors import Progress, Survivors
from ansible_collections.cloudpods.ha.plugins.module_utils._models.json import Json

# Seconds that the script which lists a drive may be silent: a folder of a hundred thousand objects takes a while.
_SILENCE = 120.0


def read(connection: t.Callable[[], KubeApi], params: Json, show: t.Optional[t.Callable[[str], t.Any]] = None) -> Json:
    """Read each of `deployments` in a thread with its own connection, since each takes many seconds to answer while a peer is lost. Returns the result of
    module minio_health_info.

    A MinIO that can't be read hides none of the others: its item holds the error.
    """
    asked = [{**params, **item} for item in params["deployments"]]
    progress = _progress(params["progress_file"], show)
    lock = threading.Lock()

    def one(item: Json) -> Json:
        check_imports()
        # The client writes a kubeconfig's certificates to files that all connections share, and is not safe for threads while it does.
        with lock:
            api = connection()
        return read_one(api, item, progress(qualified(item["namespace"], item["name"])))

    with concurrent.futures.ThreadPoolExecutor(max_workers=max(1, len(asked))) as pool:
        readings = [pool.submit(one, item) for item in asked]
    return report.together([_result(item, reading) for item, reading in zip(asked, readings)])


def read_one(api: KubeApi, params: Json, progress: Progress) -> Json:
    """Read one MinIO. Returns its item of the module's result. Raises HaError."""
    return Reading(api, params, progress).result()


def _result(item: Json, reading: concurrent.futures.Future[Json]) -> Json:
    """The result for one MinIO. If it could not be read, every verdict in it is negative; an unexpected error includes a traceback."""
    name = {"namespace": item["namespace"], "name": item["name"]}
    exc = reading.exception()
    if exc is None:
        return {**reading.result(), **name, "error": ""}
    if not isinstance(exc, Exception):
        raise exc
    expected = isinstance(exc, HaError)
    reason = str(exc) or "no reason given" if expected else f"{type(exc).__name__}: {exc}"
    gate = {"ok": False, "fatal": False, "healing": False, "decided": False, "starting": False, "codes": ["error"], "sentences": [reason]}
    result: Json = {**name, "msg": reason, "error": reason, "settled": False, "converged": False, "findings": [], "gate": gate}
    if not expected:
        result["traceback"] = "".join(traceback.format_exception(type(exc), exc, exc.__traceback__))
    if item["prove_readable"]:
        result["proof"] = proof.verdict(group=qualified(**name), error=reason, accept_unproven=item["accept_unproven"])
    return result


def _progress(path: str, show: t.Optional[t.Callable[[str], t.Any]]) -> t.Callable[[str], Progress]:
    """Make the progress callback of a MinIO by its name. It shows the line `NAME: COUNT ACTION; ...`, and keeps it up to date in the file at `path`."""
    lock = threading.Lock()
    counts: t.Dict[str, t.Dict[str, int]] = {}

    def update(name: str, action: str, count: int) -> None:
        with lock:
            counts.setdefault(name, {})[action] = count
            lines = {name: f"{name}: {'; '.join(f'{done[key]} {key}' for key in sorted(done))}" for name, done in sorted(counts.items())}
            if show:
                show(lines[name])
            # Progress that can't be written must not fail the check.
            with contextlib.suppress(OSError):
                if path:
                    with open(path + ".new", "w", encoding="utf-8") as handle:
                        handle.writelines(line + "\n" for line in lines.values())
                    os.replace(path + ".new", path)

    return lambda name: lambda action, count: update(name, action, count)


def heal(api: KubeApi, params: Json) -> Json:
    """Let MinIO heal the objects that lack parts, if all drives are back and all objects are readable. Returns the result of minio_heal.

    With `spare_unreadable` it heals around unreadable objects, such as the remains of an aborted upload, and names them in `spared`.
    Raises HaError. The caller has to count the parts again: MinIO's report of a heal proves nothing.
    """
    reading = Reading(api, params)
    reading.judge()
    if not reading.state.settled or reading.found.lost_pods:
        raise HaError(f"{report.report(reading.state, reading.views, name=reading.name)['msg']}. Nothing was healed")
    proven = reading.proof()
    if params.get("spare_unreadable") and proven["lost"] and not proven["error"]:
        prefixes = minio_heal.around_unreadable(reading.left or {})
        if not params["check_mode"]:
            minio_heal.heal(reading.server(), prefixes, seconds=params["scan_timeout"])
        return {"changed": bool(prefixes), "spared": f"{reading.name}: {proven['reason']}"}
    if not proven["ok"]:
        # MinIO would delete every object with too few parts, even those that the operator gave up.
        raise HaError(f"{reading.name}: {proven['reason']}. Nothing was healed")
    lacking, count = proven["incomplete"], proven["incomplete_count"]
    if not lacking:
        return {"changed": False, "msg": f"{reading.name}: no object lacks a part"}
    result = {"changed": True, "lacking": lacking, "lacking_count": count, "msg": f"{reading.name}: MinIO heals {count} objects that its own heal left out"}
    if params["check_mode"]:
        return result
    all_named = len(lacking) == count and not any(item["bucket"] == INTERNAL for item in lacking)
    names = sorted({"{bucket}/{object}".format(**item) for item in lacking})
    return {**result, "healed": minio_heal.heal(reading.server(), names if all_named else [""], seconds=params["scan_timeout"])}


class Reading:
    """One MinIO, read by `params`, the options of minio_health_info: the StatefulSet (`found`), the `views` of its pods, and the `state` they prove."""

    found: deployment.Deployment
    views: t.Sequence[PodView]
    state: health.Health
    # The parts of each object, by the last proof.
    left: t.Optional[t.Mapping[Key, Left]] = None

    def __init__(self, api: KubeApi, params: Json, progress: Progress = lambda _action, _count: None) -> None:
        self._api, self._params, self._progress = api, params, progress
        self.name = qualified(params["namespace"], params["name"])
        self._tunnel = tunnel_to(api, params["namespace"])

    def result(self) -> Json:
        """The item of minio_health_info's result. Raises HaError."""
        params = self._params
        for reading in range(max(1, params["readings"])):
            if reading:
                time.sleep(params["interval"])
            self.judge(gate_only=bool(params.get("gate_only")))
            if not self.state.settled:
                break
        result = report.report(self.state, self.views, name=self.name)
        # Below the read quorum every request for a list would time out.
        if params["readback_max_objects"] or params["before_buckets"] or (params["count_objects"] and self.state.readable):
            limits = {"read_max": params["readback_max_objects"], "read_max_bytes": params["readback_max_bytes"]}
            result.update(objects.read_objects(self.server(), count_max=params["count_max_objects"], **limits))
            if params["before_buckets"]:
                result.update(report.compare_buckets(params["before_buckets"], result["buckets"]))
        if params["prove_readable"]:
            result["proof"] = self.proof()
            if params.get("scan"):
                result["scan"] = report.summary(result["proof"], lost_pods=self.found.lost_pods)
        sentence = report.about_objects(result)
        result["msg"] += "; " + sentence if sentence else ""
        result["recovered"] = report.recovered(result)
        return result

    def judge(self, *, gate_only: bool = False) -> None:
        """Read the StatefulSet and its pods, and judge them by everything that the servers report.

        With `gate_only` and a lost peer the drives' own report is enough if it has no fault: MinIO gives it at once, and that of its servers 10 s or more
        later.
        """
        params = self._params
        claims, later = params["lost_claims"], params.get("lost_later") or ()
        self.found = deployment.find(self._api, namespace=params["namespace"], name=params["name"], lost_claims=claims, lost_later=later)
        if not gate_only or not self.found.lost_pods or not self._judge_drives():
            self.views = probe.probe(self.found, tunnel=self._tunnel, timeout=params["timeout"])
            self.state = self._judged(settle_seconds=params["settle_seconds"])

    def _judge_drives(self) -> bool:
        """Judge by the drives alone. Returns False unless every surviving drive is fine: only the servers' report says what is wrong."""
        timeout = self._params["timeout"]
        views = probe.probe(self.found, tunnel=self._tunnel, timeout=timeout, servers=False)
        if not health.agree(views, self.found.lost_pods):
            return False
        ids = self._survivors(merge([view.storage for view in views if view.storage]), seconds=timeout).deployment_ids()
        self.views = [
            dataclasses.replace(view, info=dataclasses.replace(view.storage, deployment_id=next(iter(ids[view.name]))))
            if view.storage and len(ids.get(view.name, ())) == 1
            else view
            for view in views
        ]
        judged = self._judged(settle_seconds=0)
        # How long the servers have been up is unknown.
        self.state = dataclasses.replace(judged, settled=False, converged=False)
        return judged.settled and not judged.gate and bool(judged.deployment_id)

    def _judged(self, *, settle_seconds: int) -> health.Health:
        return health.judge(
            self.views,
            lost_pods=self.found.lost_pods,
            later_pods=self.found.later_pods,
            settle_seconds=settle_seconds,
            expected_id=self._params["expected_deployment_id"],
            namespace=self.found.namespace,
        )

    def server(self) -> t.Any:
        """A server that answers. Raises HaError without one."""
        pod = next((view.name for view in self.views if view.info is not None), "")
        if not pod:
            silent = "; ".join(f"{view.name}: {view.error}" for view in self.views)
            raise HaError(f"no pod of {self.name} answers, so its objects can't be read ({silent})")
        return self.found.server(pod, tunnel=self._tunnel, timeout=self._params["timeout"])

    def proof(self) -> Json:
        """Count the parts of each object on the surviving drives. Returns the record `proof`."""
        params = self._params
        approved = {"group": self.name, "given_up": params["given_up"], "accept_unproven": params["accept_unproven"]}
        if self.state.gate:
            blocked = "; ".join(finding.sentence for finding in self.state.gate)
            return proof.verdict(**approved, error=f"no object was checked, because no drive may be replaced now: {blocked}")
        survivors = self._survivors(self.state.drives, seconds=params["scan_timeout"])
        self.left, error = None, ""
        try:
            self.left = survivors.parts_left(max_objects=params["scan_max_objects"], progress=self._progress)
        except HaError as exc:
            error = str(exc)
        drives = [{"pod": item.pod, "path": item.path, "files": item.files, "error": item.error} for item in survivors.drives]
        return proof.verdict(**approved, left=self.left, drives=drives, error=error)

    def _survivors(self, drives: t.Sequence[Drive], *, seconds: float) -> Survivors:
        def execute(pod: str, command: t.Sequence[str], deadline: float) -> t.Iterator[str]:
            return exec_in_pod(self._api, self.found.namespace, pod, container=self.found.container, command=command, idle=_SILENCE, deadline=deadline)

        return Survivors(drives, pods=list(self.found.pods), lost=self.found.lost_pods, execute=execute, deadline=time.monotonic() + seconds)
