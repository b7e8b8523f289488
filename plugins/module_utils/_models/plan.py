"""Records of a plan: the operator's request, claims to recover, steps, the plan itself.

Sizes are bytes, times are RFC 3339 strings in UTC as the API server writes them, durations are seconds, etcd IDs are hexadecimal strings.
An unknown value is empty or None, never a guess.
"""
# Copyright (c) the cloudpods.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import dataclasses
import typing as t

from ansible_collections.cloudpods.ha.plugins.module_utils._models.cluster import Lost
from ansible_collections.cloudpods.ha.plugins.module_utils._models.kubernetes import Attachment, ObjectRef, Owner
from ansible_collections.cloudpods.ha.plugins.module_utils._models.refusal import Refusal


@dataclasses.dataclass(frozen=True)
class Request:
    """The operator's request, from `ha_settings` and the table of claim policies. Defaults are those of the role replace_master."""

    lost: str  # name or address of the lost node
    minimum_down_seconds: int  # how long the Node must have been down, unless `fenced`
    maximum_skew_seconds: float  # allowed difference between the clocks of any two hosts
    drives_at_once: int  # pods of one MinIO whose drives are replaced before it must have healed
    fenced: bool = False  # the operator guarantees that the machine writes nothing any more
    provider: str = ""  # what discovery must find; empty accepts both
    storage_path: str = ""  # folder for local volumes on the replacement; empty: the folder of each lost volume
    join_method: str = "native"  # native, ocboot or manual
    join_skip_phases: t.Tuple[str, ...] = ()  # phases of kubeadm join to skip
    node_name: str = ""  # name of the new Node from replace_master_k3s_config; empty if it sets none
    policies: t.Tuple[t.Mapping[str, t.Any], ...] = ()  # the first match decides about a claim
    discard: t.Tuple[str, ...] = ()  # claims (NAMESPACE/NAME) whose loss the operator approved
    give_up_objects: t.Tuple[str, ...] = ()  # objects of a MinIO that may be lost: NAMESPACE/NAME/BUCKET/KEY, with ?versionId=ID for one version
    accept_unproven: t.Tuple[str, ...] = ()  # MinIOs (NAMESPACE/NAME) that may lose what is not proven readable
    leaving: bool = False  # the machine still lives, and is to leave with all its data


@dataclasses.dataclass(frozen=True)
class ClaimPlan:
    """The decision on one claim."""

    namespace: str
    name: str
    uid: str
    pv_name: str
    pv_uid: str
    size_bytes: int
    policy: str  # heal, discard, hook, ignore or refuse
    reason: str  # from the policy
    order: int  # ascending; claims of the same order are recovered together
    group: str  # NAMESPACE/WORKLOAD, whose claims are recovered together
    owner: t.Optional[Owner] = None  # None if nothing mounts it
    pod: str = ""  # the StatefulSet's pod that mounts it; the claims of one pod are recreated together
    reclaim_policy: str = ""  # of its volume; a retained volume is kept
    loses: str = ""  # data that is lost for good
    tasks: str = ""  # task file of the policy hook
    code: str = ""  # of the refusal, for the policy refuse


@dataclasses.dataclass(frozen=True)
class Move:
    """A claim that keeps its data: its volume moves from the folder `path` of the machine that leaves to the folder `target` of the replacement.

    The claims of one `unit`, a pod or a workload, stop together; `group` is the workload. `heals`: it is a drive of a MinIO, of which one is away at a time.
    `begun`: an earlier run began to copy it, so what is in `target` is its copy. `copied`: the copy is whole, and the claim is to get it.
    """

    namespace: str
    name: str
    uid: str
    pv_name: str
    pv_uid: str
    path: str
    target: str
    unit: str
    group: str
    size_bytes: int = 0
    heals: bool = False
    begun: bool = False
    copied: bool = False


@dataclasses.dataclass(frozen=True)
class Recovery:
    """The claims of one workload, in batches that are recovered one after another."""

    group: str  # NAMESPACE/NAME of the workload
    heals: bool  # its drives are filled by their peers, and each batch waits for that
    batches: t.Tuple[t.Tuple[ClaimPlan, ...], ...]  # the claims of one pod; of a MinIO, of `drives_at_once` pods
    given_up: t.Tuple[str, ...] = ()  # objects of this MinIO that may be lost
    accept_unproven: bool = False  # this MinIO may lose what is not proven readable


@dataclasses.dataclass(frozen=True)
class Phase:
    """A phase of a replacement, which is also its tag."""

    name: str
    role: str = ""  # the role that carries it out; by default the one of the same name
    entry: str = "main"  # its entry point
    acts: bool = False  # it changes the cluster: it needs a proven backup, and the journal records its times
    closes: bool = False  # it closes the journal
    locks: bool = False  # it runs only while this run holds the lock

    def __post_init__(self) -> None:
        """Set the role to the phase's name if none is given. A phase that writes in the cluster needs the lock."""
        if not self.role:
            object.__setattr__(self, "role", self.name)
        object.__setattr__(self, "locks", self.locks or self.acts or self.closes)


@dataclasses.dataclass(frozen=True)
class Step:
    """One act of a phase."""

    phase: str
    act: str  # one line for people; its words may change
    objects: t.Tuple[ObjectRef, ...] = ()  # the objects that it changes, or waits for
    waits: bool = False  # it changes none of `objects`
    risk: str = "safe"  # safe: can be undone or changes nothing; final: can't be undone, loses no data; loss: data is lost for good
    # name of the act and the values it depends on, which the plan's ID covers; the name is empty for a part of the previous act
    known_as: t.Tuple[str, ...] = ()


@dataclasses.dataclass(frozen=True)
class LostService:
    """A server outside Kubernetes that ran on the lost machine."""

    name: str  # "Cloudpods' database"
    named_in: str  # the entry that names the machine
    loses: str  # empty if it held no data of its own
    remedy: str


@dataclasses.dataclass(frozen=True)
class Executor:
    """A host under its three names."""

    host: str = ""  # inventory name
    name: str = ""  # name of its Node
    ip: str = ""  # address of its Node


@dataclasses.dataclass(frozen=True)
class Plan:
    """The outcome of planning: the fact `discovery_plan`. A refused plan has no phases, steps or objects, so nothing to act on."""

    state: str  # needed, resume (an earlier run was interrupted), nothing_to_do or refused
    id: str = ""  # hash over `acts`: it changes with every act, object and UID
    consent: str = ""  # the ID that was agreed to; no role acts unless it equals `id`
    acts: t.Tuple[str, ...] = ()  # one line for each act and object
    provider: str = ""
    lost: t.Optional[Lost] = None  # in a refused plan without UID and member
    replacement: Executor = Executor()  # with the address by which it reaches the executor
    replacement_ips: t.Tuple[str, ...] = ()  # addresses of its Node, one for each address family of the survivors
    executor: Executor = Executor()  # the survivor that acts for the cluster
    phases: t.Tuple[Phase, ...] = ()
    steps: t.Tuple[Step, ...] = ()
    refusals: t.Tuple[Refusal, ...] = ()
    also_lost: t.Tuple[str, ...] = ()  # Nodes of other dead masters, which etcd has forgotten; each is replaced in a run of its own
    services: t.Tuple[LostService, ...] = ()  # the worst first
    warnings: t.Tuple[str, ...] = ()
    claims: t.Tuple[ClaimPlan, ...] = ()  # to recover, in order, including those of the journal
    kept_claims: t.Tuple[ClaimPlan, ...] = ()  # policies ignore and refuse
    recovery: t.Tuple[Recovery, ...] = ()  # `claims` by workload, in batches
    proofs: t.Tuple[str, ...] = ()  # for each MinIO that heals, one sentence: which objects are proven readable, and how
    left_alone: t.Tuple[str, ...] = ()  # claims (NAMESPACE/NAME) with the policy ignore; a pod that waits only for these fails no verification
    leftovers: t.Tuple[t.Mapping[str, str], ...] = ()  # volumes without a claim: {namespace, name, uid} of their former claim, {pv_name, pv_uid}
    healers: t.Tuple[t.Mapping[str, t.Any], ...] = ()  # StatefulSets whose drives heal: {namespace, name}
    attachments: t.Tuple[Attachment, ...] = ()  # stale ones, to delete
    member_id: str = ""  # etcd member to remove; empty if it is gone
    member_name: str = ""
    member_urls: t.Tuple[str, ...] = ()  # its peer URLs
    member_leaves: bool = False  # K3s removes it once the Node is deleted
    missing_endpoints: t.Tuple[t.Mapping[str, t.Any], ...] = ()  # survivors that kubeadm's ClusterStatus lacks: {name, address, port}
    dead_endpoints: t.Tuple[str, ...] = ()  # names in ClusterStatus whose machines are gone
    node_password: t.Optional[ObjectRef] = None  # Secret of a reused name, deleted before the join
    blocked: t.Tuple[t.Mapping[str, str], ...] = ()  # folders {path, claim} in which no pod may start, on a replacement with the lost node's name
    stale_member_id: str = ""  # etcd member that an interrupted join left
    drain: bool = False  # the fenced Node still runs its kubelet, so its pods are evicted
    probe: t.Tuple[str, ...] = ()  # addresses of the lost machine that must stay silent right before its member and Node are removed
    vip: str = ""
    promote: str = ""  # survivor that becomes MASTER of the VIP; empty if one is
    join: bool = False  # part of the join is left to do
    join_method: str = ""  # native, ocboot or manual
    files: t.Tuple[str, ...] = ()  # files that the control plane's configuration names, which the join copies if the replacement lacks them
    joining: t.Mapping[str, str] = dataclasses.field(default_factory=dict)  # the machine that joins, for the journal: {host, machine_id, hostname, address}
    joined: bool = False  # the replacement is a Node and a healthy voter
    reset: bool = False  # an interrupted join left files on it
    restore_cordons: bool = False  # an earlier run left nodes cordoned
    k3s_servers: t.Tuple[t.Mapping[str, t.Any], ...] = ()  # K3s servers that join at another address from their next start on: {host, former, url}
    leaving: str = ""  # inventory name of the machine that leaves while it lives; empty for a lost one
    moves: t.Tuple[Move, ...] = ()  # claims that keep their data
    outranks: int = 0  # priority of the keepalived that gives the VIP away
    backup: t.Tuple[t.Mapping[str, str], ...] = ()  # objects to back up: {api_version, kind, namespace, name, uid}
    # the control plane as it was found: {vip, workers, nodes: [{name, address, node, lost, holds_vip, member}]}
    before: t.Mapping[str, t.Any] = dataclasses.field(default_factory=dict)
    journal: t.Mapping[str, t.Any] = dataclasses.field(default_factory=dict)  # the journal entry before the first change
    refused_text: str = ""  # all refusals in one line
    text: t.Tuple[str, ...] = ()  # the plan for people
