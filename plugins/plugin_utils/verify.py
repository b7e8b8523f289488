"""Reads etcd, the cluster, the VIP and MinIO again, and judges the replacement by them and by its hosts."""
# Copyright (c) the cloudpods.ha authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import concurrent.futures
import threading
import typing as t

from ansible_collections.cloudpods.ha.plugins.module_utils._k8s.client import KubeApi
from ansible_collections.cloudpods.ha.plugins.module_utils._k8s.losses import discover
from ansible_collections.cloudpods.ha.plugins.module_utils._models.cluster import Cluster
from ansible_collections.cloudpods.ha.plugins.module_utils._models.json import Json
from ansible_collections.cloudpods.ha.plugins.module_utils._plan.composition import host_reports
from ansible_collections.cloudpods.ha.plugins.module_utils._plan.verification import pods_run, proof
from ansible_collections.cloudpods.ha.plugins.module_utils._serialize import to_json
from ansible_collections.cloudpods.ha.plugins.plugin_utils.phase import Phase, now
from ansible_collections.cloudpods.ha.plugins.plugin_utils.stateful_recovery import Minios


class Verify(Phase):
    """Etcd and the VIP are asked through the survivor, the API and MinIO from here."""

    OPTIONS: t.ClassVar[Json] = {
        "hosts": {"type": "list", "elements": "dict", "required": True},
        "timeout": {"type": "int", "default": 120},
        "delay": {"type": "int", "default": 5},
    }

    def carry_out(self) -> Json:
        started, plan, connection = now(), self.plan, self.connection
        # The client writes a kubeconfig's certificates to files that all connections share, and is not safe for threads while it does.
        lock = threading.Lock()

        def api() -> KubeApi:
            with lock:
                return self.connect()

        # A MinIO answers late while a peer is lost.
        with concurrent.futures.ThreadPoolExecutor(max_workers=1) as pool:
            minio = pool.submit(Minios(api, self.show).read, plan.get("healers") or [])
            members = self.host.ask("etcd_member_info", **self.survivor)
            cluster = self._read(api)
            answers = bool(connection["vip"]) and self._vip_answers(connection)
            reports = host_reports(self.options["hosts"], connection["survivors"], plan["executor"]["host"], members)
            result = proof(to_json(cluster), reports, plan, vip_answers=answers, minio=minio.result())
        for line in ["", *result["text"], ""]:
            self.show(line)
        return {"changed": False, "result": {**result, "times": {"started": started, "finished": now()}}}

    def _read(self, api: t.Callable[[], KubeApi]) -> Cluster:
        """Read the cluster until the control plane has removed the lost Node's pods and the replacement has pulled the images of its own: a minute each."""
        plan, found = self.plan, t.cast("t.List[Cluster]", [])

        def look() -> t.Tuple[bool, str]:
            names = {"lost": plan["lost"]["name"], "replacement": plan["replacement"]["name"]}
            found[:] = [discover(api, {"provider": self.connection["provider"], **names})[0]]
            return not found[0].api_error and not found[0].pods and pods_run(found[0]), found[0].api_error or ""

        self.until("the pods of the replacement to run", "up to 60 s", self.options["timeout"], look)
        return found[0]

    def _vip_answers(self, connection: Json) -> bool:
        vip = self.host.ask("vip_info", address=connection["vip"], provider=connection["provider"]).get("vip") or {}
        files = {key: vip[key] for key in ("ca_certificate", "client_certificate", "client_key") if vip.get(key)}
        return bool(vip) and self.host.ask("https_probe", url=vip["server"] + connection["api_path"], **files).get("status") == 200
