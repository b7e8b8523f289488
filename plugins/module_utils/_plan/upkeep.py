"""What to do about a living cluster before it loses a master: what no refusal names, or names too late. Pure."""
# Copyright (c) the cloudpods.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import dataclasses
import datetime
import typing as t

from ansible_collections.cloudpods.ha.plugins.module_utils._distributions import K3S
from ansible_collections.cloudpods.ha.plugins.module_utils._format import human
from ansible_collections.cloudpods.ha.plugins.module_utils._k8s.pure.parse import moment
from ansible_collections.cloudpods.ha.plugins.module_utils._models.cluster import Cluster
from ansible_collections.cloudpods.ha.plugins.module_utils._models.drill import Task
from ansible_collections.cloudpods.ha.plugins.module_utils._plan import machines

# A weekly job and a day.
_OLD_SNAPSHOT = 8 * 86400
_SOON_DAYS = 30
# Of the quota. A compaction and a defragmentation need some room too.
_NEARLY_FULL = 0.8
_CA = "Replace this CA as Kubernetes' page about the manual rotation of CA certificates says: what renews the others leaves a CA as it is."
_KUBELET = "kubelet renews it by itself: find out why it did not (kubectl get csr; journalctl -u kubelet on {0})."
_K3S = "Restart K3s on {0}, one server after the other: it renews its certificates in its start."
_KUBEADM = "Renew it on {0}, one master after the other: kubeadm certs renew all (before 1.20: kubeadm alpha certs renew all), then restart its static pods."


def broken(cluster: Cluster) -> t.Iterator[Task]:
    """Yield what fails today already."""
    return (task for task, over in _certificates(cluster) if over)


def tasks(cluster: Cluster, snapshot_age: t.Optional[float]) -> t.Iterator[Task]:
    """Yield them, the worst first, without what is broken."""
    if snapshot_age is None or snapshot_age > _OLD_SNAPSHOT:
        when = "No snapshot of etcd" if snapshot_age is None else f"The newest snapshot of etcd is {snapshot_age / 86400:.0f} days old, and no other one"
        yield Task(
            f"{when} is outside the masters: after the loss of two of them nothing could be restored.", "Run cloudpods.ha.backup_masters, best each week."
        )
    yield from _room(cluster)
    yield from (task for task, over in _certificates(cluster) if not over)
    yield from _moved(cluster)


def ordered(found: t.Sequence[Task]) -> t.List[Task]:
    """The same, each once with all the masters that it concerns; what stops a replacement comes first, in the given order."""
    merged: t.Dict[t.Tuple[str, str], Task] = {}
    for task in found:
        key = (task.code, task.observed)
        known = merged.get(key)
        merged[key] = dataclasses.replace(task, masters=tuple(dict.fromkeys((*known.masters, *task.masters)))) if known else task
    return sorted(merged.values(), key=lambda task: not task.stops)


def _certificates(cluster: Cluster) -> t.Iterator[t.Tuple[Task, bool]]:
    """Yield a task for each host with certificates that end soon, and whether one is over already."""
    now = moment(cluster.now)
    for host in machines.survivors(cluster):
        ends = sorted((moment(end), path) for path, end in host.certificates.items())
        days = [((end - now) / datetime.timedelta(days=1), path) for end, path in ends if end and now]
        near = [(left, path) for left, path in days if left < _SOON_DAYS]
        if near:
            first, path = near[0]
            others = f" and {len(near) - 1} more" if len(near) > 1 else ""
            when = f"ended {int(-first)} days ago" if first < 0 else f"ends in {int(first)} days"
            remedy = _CA if path.endswith("ca.crt") else _KUBELET if "kubelet" in path else _K3S if cluster.provider == K3S.name else _KUBEADM
            yield Task(f"On {host.name} the certificate {path}{others} {when}.", remedy.format(host.name)), first < 0


def _room(cluster: Cluster) -> t.Iterator[Task]:
    size, quota = cluster.etcd.db_size, cluster.etcd.quota
    if quota and size >= quota * _NEARLY_FULL:
        yield Task(
            f"The database of etcd has {human(size)} of the {human(quota)} that it may have: at that size it takes no more writes.",
            "Compact and defragment it, see ETCD_ALARM in docs/runbook.md, or raise --quota-backend-bytes.",
        )


def _moved(cluster: Cluster) -> t.Iterator[Task]:
    """Members whose peers reach them at an address that their Node does not have."""
    nodes = {node.name: node for node in cluster.nodes}
    for member in cluster.etcd.members:
        node, peers = nodes.get(machines.node_of_member(cluster, member)), machines.url_hosts(member.peer_urls)
        if node is not None and node.addresses and peers and not peers & {*node.addresses, *node.outer_addresses}:
            yield Task(
                f"The etcd member {member.name} is at {' and '.join(sorted(peers))}, and its Node at {' and '.join(node.addresses)}.",
                "Correct the address that is out of date: etcdctl member update ID --peer-urls=URL, or kubelet's --node-ip. Dead or alive is judged by both.",
                masters=(node.name,),
            )
