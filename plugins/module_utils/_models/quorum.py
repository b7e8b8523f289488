"""Records of a lost quorum: what a survivor's etcd member knows, and a restoration that was begun.

Sizes are bytes, times are RFC 3339 strings in UTC, etcd IDs are hexadecimal strings.
"""
# Copyright (c) the cloudpods.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

import typing as t

from ansible_collections.cloudpods.ha.plugins.module_utils._models.etcd import Member
from ansible_collections.cloudpods.ha.plugins.module_utils._models.host import Host


class EtcdData(t.NamedTuple):
    """What a member knows by its data folder: raft's term, the last index that it knows as committed and the last one that it has; the revision of its
    store; the members of its cluster as it knows them.
    """

    member_id: str
    cluster_id: str = ""
    term: int = 0
    commit: int = 0
    last: int = 0
    revision: int = 0
    members: t.Tuple[Member, ...] = ()


class Other(t.NamedTuple):
    """A master that is not among the survivors: the name of its Node, its member's ID, and the addresses that the members know of it."""

    name: str
    member_id: str
    addresses: t.Tuple[str, ...]


class Survivor(t.NamedTuple):
    """What a survivor says of itself for a restoration. `error` says why its data can't be read.

    `has_quorum` is what its etcd says: a leader is known, or a linearizable read succeeds. `copy_bytes` is what has to be copied, `free_bytes` the room where
    the copy goes. `resettable`: its static pod of etcd can be started with another argument; always with K3s. `journal` is that of its last restoration.
    """

    host: Host
    data: t.Optional[EtcdData] = None
    error: str = ""
    has_quorum: bool = False
    copy_bytes: int = 0
    free_bytes: int = 0
    resettable: bool = True
    journal: t.Mapping[str, t.Any] = {}


class Snapshot(t.NamedTuple):
    """A snapshot from which to restore, as the controller has it. `taken` says when, as far as its name or its file shows; `error` why it can't be used.

    `token` is the path of the K3s token that was kept beside it, empty without one.
    """

    path: str
    token: str = ""
    sha256: str = ""
    size_bytes: int = 0
    taken: str = ""
    revision: int = 0
    members: t.Tuple[Member, ...] = ()
    error: str = ""


class Wish(t.NamedTuple):
    """What the operator asks for. `fenced` are masters that certainly can't run any more; `free_bytes` is the room on the controller.

    `inventory` is what the run was given with -i, `directory` where the controller keeps its copy.
    """

    fenced: t.Tuple[str, ...] = ()
    snapshot: t.Optional[Snapshot] = None
    free_bytes: int = 0
    inventory: t.Tuple[str, ...] = ()
    directory: str = ""
