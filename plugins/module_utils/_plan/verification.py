"""Verifies the replacement from a fresh reading of the cluster, not from the results of the actions. Pure."""
# Copyright (c) the cloudpods.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import dataclasses
import typing as t

from ansible_collections.cloudpods.ha.plugins.module_utils._etcd.pure.quorum import problems
from ansible_collections.cloudpods.ha.plugins.module_utils._format import qualified
from ansible_collections.cloudpods.ha.plugins.module_utils._k8s.pure.volumes import located
from ansible_collections.cloudpods.ha.plugins.module_utils._models.cluster import Cluster, Lost
from ansible_collections.cloudpods.ha.plugins.module_utils._models.host import Host
from ansible_collections.cloudpods.ha.plugins.module_utils._models.json import Json
from ansible_collections.cloudpods.ha.plugins.module_utils._models.kubernetes import DaemonPod, Node, Pod
from ansible_collections.cloudpods.ha.plugins.module_utils._plan import endpoints, healers, machines
from ansible_collections.cloudpods.ha.plugins.module_utils._plan.checks import k3s
from ansible_collections.cloudpods.ha.plugins.module_utils._plan.composition import compose
from ansible_collections.cloudpods.ha.plugins.module_utils._plan.control_plane import control_plane
from ansible_collections.cloudpods.ha.plugins.module_utils._serialize import to_json

# Names of a list in a check.
_NAMED = 5


@dataclasses.dataclass(frozen=True)
class Check:
    """One condition that must hold, with the observation."""

    name: str
    ok: bool
    observed: str


def proof(api: Json, reports: t.Sequence[Json], plan: Json, *, vip_answers: bool, minio: Json) -> Json:
    """Judge a new reading: {ok, reason, checks, control_plane, text}. `api` is the record Cluster as JSON, `minio` the result of minio_health_info."""
    cluster = compose(api=api, hosts=reports, wanted=plan["lost"]["name"])
    checks = verdict(cluster, vip_answers=vip_answers, minio=healers.answers(minio, plan.get("healers") or ()), left_alone=plan.get("left_alone") or ())
    return {
        "ok": all(check.ok for check in checks),
        "reason": "; ".join(f"{check.name}: {check.observed}" for check in checks if not check.ok),
        # `seen` is the earlier name of `observed`.
        "checks": [{**to_json(check), "seen": check.observed} for check in checks],
        "control_plane": {} if cluster.api_error else control_plane(cluster),
        "text": [f"{'ok' if check.ok else 'FAILED':<8} {check.name:<12} {check.observed}" for check in checks],
    }


def verdict(cluster: Cluster, *, vip_answers: bool, minio: t.Sequence[Json], left_alone: t.Collection[str] = ()) -> t.Tuple[Check, ...]:
    """Check nodes, members, API servers, VIP, volumes, pods, cordons and MinIO. `left_alone` are claims (NAMESPACE/NAME) with the policy ignore."""
    if cluster.api_error:
        return (Check("API", False, cluster.api_error),)
    return tuple(_checks(cluster, vip_answers, minio, left_alone))


def _checks(cluster: Cluster, vip_answers: bool, minio: t.Sequence[Json], left_alone: t.Collection[str]) -> t.Iterator[Check]:
    lost = cluster.lost.name if cluster.lost else ""
    masters = [node for node in cluster.nodes if node.control_plane]
    unready = [node.name for node in masters if not node.ready]
    silent = [host.name for host in cluster.hosts if not host.reachable]
    own = {host.name: machines.node_of(cluster, host) for host in cluster.hosts if host.reachable}
    # An unreadable host may be any Node.
    strange = [] if silent else sorted(node.name for node in masters if node.name not in own.values())
    absent = [name for name, node in own.items() if node not in {node.name for node in masters}]
    yield _check(
        "nodes",
        (("not Ready: ", unready), ("could not be read over SSH: ", silent), ("not in the inventory: ", strange), ("not a control-plane node: ", absent)),
        f"{len(masters)} control-plane nodes, all Ready: {', '.join(sorted(node.name for node in masters))}",
    )
    yield _check(
        "lost node",
        (("still there: ", [node.name for node in cluster.nodes if _is_lost(node, cluster.lost)]),),
        f"{lost} has no Node" if lost not in {node.name for node in masters} else f"the lost node is gone; the new {lost} has its name",
    )
    member = machines.lost_member(cluster)
    gone = [member.name or member.id] if member else []
    voters = sorted(member.name for member in cluster.etcd.members if not member.learner)
    count = () if len(voters) == len(cluster.hosts) else (f"{len(voters)} voters for {len(cluster.hosts)} hosts",)
    yield _check(
        "etcd",
        (("", problems(cluster.etcd)), ("still a member: ", gone), ("", count)),
        f"{len(voters)} started voters, each answers a linearizable read: {', '.join(voters)}",
    )
    yield _check(
        "API servers",
        (("", [f"{host.name} {host.api_ready or 'has none' if host.reachable else host.error}" for host in cluster.hosts if host.api_ready != "ok"]),),
        f"ready on {', '.join(sorted(host.name for host in cluster.hosts))}",
    )
    if cluster.api_endpoints is not None:
        yield _check(
            "kubeadm",
            (
                ("ClusterStatus lacks the API server of ", [item["name"] for item in endpoints.missing(cluster)]),
                ("ClusterStatus still has ", endpoints.dead(cluster)),
            ),
            f"ClusterStatus has the API servers of {', '.join(sorted(cluster.api_endpoints))}",
        )
    yield from _vip(cluster, vip_answers)
    joins = {url for host in cluster.hosts if host.k3s for url in host.k3s.servers}
    if joins:
        wrong = ["{host} at {former}".format(**{**item, "former": " or ".join(item["former"])}) for item in k3s.servers(cluster)]
        yield _check(
            "K3s servers",
            (("may start a second cluster once that machine is gone: ", wrong),),
            f"from their next start on they join at {' or '.join(sorted(joins))}",
        )
    stale = [item.name for item in cluster.volumes if item.reclaim_policy != "Retain"]
    helpers = [qualified(pod.namespace, pod.name) for pod in cluster.helper_pods]
    yield _check("volumes", (("left of the lost node: ", stale), ("helper pods: ", helpers)), "no volume of the lost node is left")
    without = {qualified(item.namespace, item.name): located(item.found_by) for item in cluster.gone_claims}
    unknown = [name for name, is_located in without.items() if not is_located]
    yield _check(
        "claims",
        (("the objects of their volumes, which were on the lost node, are gone: ", [name for name in without if name not in (*left_alone, *unknown)]),),
        "no claim names a volume of the lost node that is gone"
        + (f"; left alone, since the node of their missing volumes is unknown: {', '.join(unknown)}" if unknown else ""),
    )
    waiting = [
        qualified(pod.namespace, pod.name) for pod in cluster.stranded_pods if any(qualified(pod.namespace, claim) not in left_alone for claim in pod.claims)
    ]
    yield _check(
        "pods", (("still need a volume of the lost node: ", waiting), ("still on it: ", [_held(pod) for pod in cluster.pods])), "no pod waits for the lost node"
    )
    if cluster.replacement:
        yield _pods_there(cluster)
    yield _check(
        "cordons",
        # Another replacement lifts its own cordon.
        (("still cordoned: ", [node.name for node in cluster.nodes if lost and node.cordoned_for == lost]),),
        "no cordon of this recovery is left",
    )
    for item in minio:
        yield Check("MinIO", bool(item["converged"]), item["summary"])


def _held(pod: Pod) -> str:
    """A pod of the lost node with the finalizers that hold it; without any, a controller is not running."""
    name = qualified(pod.namespace, pod.name)
    return f"{name} (held by the finalizers {', '.join(pod.finalizers)})" if pod.finalizers else name


def pods_run(cluster: Cluster) -> bool:
    """Whether every DaemonSet pod that is Ready on all other masters is Ready on the replacement too; True if discovery read none."""
    return not cluster.replacement or not _daemons_there(cluster)[1]


def _daemons_there(cluster: Cluster) -> t.Tuple[t.List[DaemonPod], t.List[DaemonPod], t.List[str]]:
    """The replacement's pods of DaemonSets that are Ready, those that are not, and the DaemonSets without a pod there.

    The last two contain only what is Ready on every other Ready master: other problems are not specific to the replacement.
    """
    where = cluster.replacement
    others = {node.name for node in cluster.nodes if node.control_plane and node.ready and node.name != where}
    sets: t.Dict[t.Tuple[str, str], t.List[DaemonPod]] = {}
    for pod in cluster.daemon_pods:
        sets.setdefault((pod.namespace, pod.daemon_set), []).append(pod)
    ready, troubled, absent = [], [], []
    for key, pods in sorted(sets.items()):
        mine = sorted((pod for pod in pods if pod.node == where), key=lambda pod: pod.name)
        works = [pod for pod in mine if pod.ready]
        ready += works[:1]
        if not works and others and others <= {pod.node for pod in pods if pod.ready}:
            troubled += mine
            absent += [] if mine else [qualified(*key)]
    return ready, troubled, absent


def _pods_there(cluster: Cluster) -> Check:
    """Judge whether pods can start on the replacement: passes if any pod-network pod starts; fails if several exist and none does.

    A single failing application or a slow image is reported but does not fail the check.

    """
    where = cluster.replacement
    ready, troubled, absent = _daemons_there(cluster)
    named = _first([f"{qualified(pod.namespace, pod.name)} ({pod.hint})" for pod in troubled])
    networked = [pod for pod in troubled if not pod.host_network]
    if networked and all(pod.host_network for pod in ready):
        return Check(
            "pods there",
            False,
            f"no pod in the network of pods starts on {where}: {', '.join(named)}; look at `kubectl -n {networked[0].namespace} describe pod "
            f"{networked[0].name}`, and on {where} at the CNI and the log of containerd",
        )
    sentences = [f"{len(ready)} DaemonSet pod{' runs' if len(ready) == 1 else 's run'} on {where}"]
    if troubled:
        sentences.append(f"not Ready there, but on every other master: {', '.join(named)}")
    if absent:
        sentences.append(f"without a pod there, perhaps by a node selector or a taint: {', '.join(_first(absent))}")
    return Check("pods there", True, "; ".join(sentences))


def _first(names: t.Sequence[str]) -> t.List[str]:
    more = len(names) - _NAMED
    return [*names[:_NAMED], *([f"and {more} more"] if more > 0 else [])]


def _is_lost(node: Node, lost: t.Optional[Lost]) -> bool:
    """Whether a Node is the lost one, or a machine that came back with its name. A replacement with that name is a control-plane node."""
    return lost is not None and node.name == lost.name and (node.uid == lost.uid or not node.control_plane)


def _vip(cluster: Cluster, answers: bool) -> t.Iterator[Check]:
    if not cluster.vip.address:
        return
    holders = cluster.vip.holders
    wrong = [] if len(holders) == 1 else [f"held by {' and '.join(holders) or 'no host'}"]
    silent = [] if answers else ["no API server answers there"]
    masters = [host.name for host in cluster.hosts if _is_master(host)]
    contradicting = [] if len(masters) == 1 else [f"{len(masters)} hosts are MASTER: {', '.join(masters)}"]
    yield _check("VIP", (("", wrong), ("", silent), ("", contradicting)), f"{cluster.vip.address} is on {', '.join(holders)} and the API answers there")


def _is_master(host: Host) -> bool:
    return host.keepalived is not None and host.keepalived.state == "MASTER"


def _check(name: str, faults: t.Sequence[t.Tuple[str, t.Sequence[str]]], otherwise: str) -> Check:
    found = [f"{label}{', '.join(items)}" for label, items in faults if items]
    return Check(name, not found, "; ".join(found) or otherwise)
