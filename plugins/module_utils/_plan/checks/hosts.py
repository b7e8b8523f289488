"""Checks that every host and the API answered, and that the clocks agree."""
# Copyright (c) the cloudpods.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import typing as t

from ansible_collections.cloudpods.ha.plugins.module_utils._etcd.pure.parse import health_alarm
from ansible_collections.cloudpods.ha.plugins.module_utils._etcd.pure.quorum import alarmed, quorum
from ansible_collections.cloudpods.ha.plugins.module_utils._format import duration
from ansible_collections.cloudpods.ha.plugins.module_utils._models.cluster import Cluster
from ansible_collections.cloudpods.ha.plugins.module_utils._models.host import Host
from ansible_collections.cloudpods.ha.plugins.module_utils._models.plan import Request
from ansible_collections.cloudpods.ha.plugins.module_utils._models.refusal import Refusal
from ansible_collections.cloudpods.ha.plugins.module_utils._plan import causes, machines

Refusals = t.Iterator[Refusal]

# MinIO rejects signatures that are 15 minutes off; the run itself may take a minute.
_SIGNED = 14 * 60.0
_NO_ETCD = "no etcd answers on it"


def reachability(cluster: Cluster) -> Refusals:
    """Refuse if a host or the API did not answer. The other findings may then be wrong, so nothing more is checked."""
    if not machines.survivors(cluster):
        yield Refusal("NO_SURVIVORS", "The inventory names no survivor.", "List the surviving control-plane hosts in the group 'survivors'.")
    for host in cluster.hosts:
        if not host.reachable:
            code = "SURVIVOR_UNREACHABLE" if host.role == "survivor" else "REPLACEMENT_UNREACHABLE"
            remedy = causes.host_remedy(host.error, host.role)
            yield Refusal(code, f"The {host.role} {host.name} could not be read over SSH: {host.error.rstrip('.')}.", remedy)
        elif host.error:
            yield _unreadable(host)
    reachable = [host for host in machines.survivors(cluster) if host.reachable]
    foreign = [f"{host.name}: {host.foreign_etcd}" for host in reachable if host.foreign_etcd]
    if foreign:
        yield Refusal(
            "ETCD_EXTERNAL",
            f"The API server keeps its data in an external etcd, which is no static pod of its own host ({'; '.join(foreign)}).",
            "An external etcd is not supported here, and a lost master has no member of it. Replace the master by hand, see ETCD_EXTERNAL in docs/runbook.md.",
        )
    # A host without an etcd of its own says nothing about the quorum.
    reachable = [host for host in reachable if not host.foreign_etcd and (host.provider or not host.error)]
    sick = [host for host in reachable if host.etcd_health != "ok"]
    warning = [host for host in sick if health_alarm(host.etcd_health)]
    # An alarm says nothing about the quorum. If enough members for a quorum answer with an alarm, the silent ones are a separate problem.
    enough = len(warning) >= min(len(reachable), quorum(len(machines.survivors(cluster)) + 1))
    if reachable and len(sick) == len(reachable) and (enough or (cluster.etcd.alarms and not cluster.etcd.error)):
        alarms = sorted({health_alarm(host.etcd_health) for host in warning}) if enough else cluster.etcd.alarms
        silent = [f"{host.name}: {host.etcd_health or _NO_ETCD}" for host in sick if host not in warning]
        yield alarmed(alarms, besides=f" Not healthy: {'; '.join(silent)}." if silent else "")
    elif reachable and len(sick) == len(reachable):
        unhealthy = "; ".join(f"{host.name}: {host.etcd_health or _NO_ETCD}" for host in sick)
        yield Refusal(
            "QUORUM_LOST",
            f"No surviving etcd member can answer a linearizable read ({unhealthy}).",
            "A member can't be removed without quorum. Bring a second member back; if none can, run cloudpods.ha.restore_quorum first, see QUORUM_LOST in "
            "docs/runbook.md.",
        )
    if cluster.api_refusal:
        yield cluster.api_refusal
    elif cluster.api_error:
        yield Refusal(
            "API_UNREACHABLE",
            f"The cluster can't be read: {cluster.api_error.rstrip('.')}.",
            causes.api_remedy(cluster.api_error, [host.name for host in machines.survivors(cluster) if host.api_ready == "ok"]),
        )


def _unreadable(host: Host) -> Refusal:
    observed = f"On {host.name}: {host.error.rstrip('.')}."
    if host.unsupported:
        return Refusal(
            "HOST_UNREADABLE",
            observed,
            "There is nothing to repair: a K3s with an external datastore or another data-dir is not supported. Replace the master by hand.",
        )
    if host.address_given and host.node_ip not in host.addresses:
        return Refusal("HOST_UNREADABLE", observed, "Correct replace_master_addresses first.")
    return Refusal("HOST_UNREADABLE", observed, "Repair the file by hand first.")


def clocks(cluster: Cluster, request: Request, *, signs: bool = False) -> Refusals:
    """Refuse clocks that differ too much: certificates and leases depend on them. With `signs` the controller asks a MinIO, so its own counts too."""
    reachable = [host for host in cluster.hosts if host.reachable]
    # A slow connection looks like skew: only the certain part counts.
    pairs = [
        (fast.skew_seconds - fast.answer_seconds - slow.skew_seconds, slow.name, fast.name) for fast in reachable for slow in reachable if fast is not slow
    ]
    worst = max(pairs, default=(0.0, "", ""))
    if worst[0] > request.maximum_skew_seconds:
        observed = "The clocks of {1} and {2} differ by at least {0:.1f} s.".format(*worst)
        yield Refusal("CLOCK_SKEW", observed, f"Synchronize them (chrony) first; at most {request.maximum_skew_seconds} s are allowed.")
    ahead = max(((host.skew_seconds - host.answer_seconds, host.name) for host in reachable), default=(0.0, ""))
    behind = max(((-host.skew_seconds, host.name) for host in reachable), default=(0.0, ""))
    off, name = max(ahead, behind)
    if signs and off > max(_SIGNED, request.maximum_skew_seconds):
        yield Refusal(
            "CLOCK_SKEW",
            f"The clocks of this controller and of {name} differ by at least {duration(off)}, and MinIO rejects signatures that are 15 minutes off.",
            "Correct the controller's clock (chrony), or the hosts' if those are wrong. Restart no pod of MinIO.",
        )
