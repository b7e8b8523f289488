# SPDX-License-Identifier: GPL-3.0-or-later
"""A client that writes to the API's address, a MinIO and a database once a second and reads back what it wrote, until it is stopped."""

from __future__ import annotations

import json
import time
from pathlib import Path

from . import conf, hosts, objects, workloads
from .cluster import answers, apply, kubectl
from .conf import BedError, Host, say

UNIT, FOLDER = "bed-client", "/var/lib/bed-client"
# The name of its host, and its logs, which the next client continues.
KEPT = conf.STATE / "client"
SERVICE = """
apiVersion: v1
kind: Service
metadata: {name: client-database, namespace: onecloud}
spec:
  selector: {app: victoria-metrics}
  ports: [{port: 8428}]
"""


def _host() -> Host:
    """A worker, else the spare host once it is a Node, else the last of the first masters. It must not be replaced while the client runs."""
    nodes = kubectl("get", "nodes", "-o", "jsonpath={.items[*].metadata.name}").split()
    for one in (*conf.WORKERS, conf.SPARE, conf.MASTERS[2]):
        if one.name in nodes:
            return one
    raise BedError("No host of the bed can run the client.")


def start() -> int:
    """Start the client on a host."""
    apply(SERVICE)
    address = {
        "minio": kubectl("-n", workloads.MINIOS["minio"], "get", "service", "minio", "-o", "jsonpath={.spec.clusterIP}"),
        "database": kubectl("-n", "onecloud", "get", "service", "client-database", "-o", "jsonpath={.spec.clusterIP}"),
        "api": conf.vip(),
    }
    host = _host()
    hosts.ssh(host, "mkdir", "-p", FOLDER)
    KEPT.mkdir(exist_ok=True)
    (KEPT / "host").write_text(host.name)
    for log in KEPT.glob("*.log"):
        hosts.put(host, f"{FOLDER}/{log.name}", log.read_text())
    here = Path(__file__).parent
    hosts.put(host, FOLDER + "/client.py", (here / "s3client.py").read_text() + (here / "client_program.py").read_text())
    hosts.put(host, FOLDER + "/job.json", json.dumps({**objects.credentials("minio"), "address": address}))
    hosts.ssh(host, "systemd-run", "--unit", UNIT, "--working-directory", FOLDER, "python3", "client.py")
    say(f"a client runs on {host.name}")
    return 0


def stop() -> int:
    """Stop it, read everything back, and print how long each server was not answered. 1 if anything that was confirmed is not there."""
    host = conf.host((KEPT / "host").read_text())
    # It is gone if this is the second attempt.
    hosts.ssh(host, "systemctl", "stop", UNIT, check=False)
    if not answers(conf.vip()):
        raise BedError("The API does not answer at the VIP.")
    time.sleep(2)
    found = json.loads(hosts.ssh(host, f"cd {FOLDER} && python3 client.py check", timeout=600))
    for kind in found:
        (KEPT / f"{kind}.log").write_text(hosts.ssh(host, "cat", f"{FOLDER}/{kind}.log"))
    print(json.dumps(found, indent=1))
    return int(any(item["lost"] for item in found.values()))
