"""Reads the state of an etcd member from its data folder, which needs neither a quorum nor a running etcd, on every release.

The write-ahead log holds the member's identity and how far it came in raft; the database holds the members of its cluster and the revision of the store.
Formats: etcd, server/storage/wal (encoder.go, walpb) and raftpb; go.etcd.io/bbolt, page.go and bucket.go. They are those of etcd 3.4 to 3.6. Nothing is
locked or written, so a running etcd isn't disturbed.
"""
# Copyright (c) the cloudpods.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

import contextlib
import glob
import json
import os
import re
import struct
import typing as t

from ansible_collections.cloudpods.ha.plugins.module_utils._errors import HaError
from ansible_collections.cloudpods.ha.plugins.module_utils._etcd.pure.parse import hex_id
from ansible_collections.cloudpods.ha.plugins.module_utils._models.etcd import Member
from ansible_collections.cloudpods.ha.plugins.module_utils._models.quorum import EtcdData

_MAGIC, _VERSION = 0xED0CDAED, 2
_BRANCH, _LEAF, _IS_BUCKET = 1, 2, 1
_PAGE_HEAD = struct.Struct("<QHHI")
_META = struct.Struct("<IIIIQQQQQQ")
_BRANCH_ITEM, _LEAF_ITEM = struct.Struct("<IIQ"), struct.Struct("<IIII")
_METADATA, _ENTRY, _STATE = 1, 2, 3
# The most of a record that is read: an entry's term and index stand before its data, and entries about members are short.
_HEAD = 2048
# An entry that changes the members, and what it says of a learner.
_CONFIGURATION, _ADD_LEARNER = 1, 3
# An entry by which a member publishes its name.
_NAMED = re.compile(rb'.{1,16}PUT.{1,3}/0/members/([0-9a-f]+)/attributes.{1,4}\{"name":"([^"\\]+)"', re.DOTALL)

Item = t.Tuple[bytes, bytes, int]


def read(folder: str) -> EtcdData:
    """The state of the member with this data folder. Raises HaError with the reason if it is unreadable."""
    with _reasoned(folder):
        log = read_log(os.path.join(folder, "member", "wal"))
        stored = read_database(os.path.join(folder, "member", "snap", "db"))
        later = _later(os.path.join(folder, "member"))
    # The log records commits late; applied entries are committed.
    commit = max(log.commit, stored.commit)
    members = tuple(
        item._replace(name=item.name or later[item.id].name, learner=item.learner and later[item.id].learner) if item.id in later else item
        for item in stored.members
    )
    return log._replace(members=members, revision=stored.revision, commit=commit, last=max(log.last, commit))


def _later(folder: str) -> t.Dict[str, Member]:
    """Name and role of each member by raft's log, and by its last snapshot for the time before.

    Up to 3.5.19 the database keeps each member as it was added: without a name, and as a learner for ever.
    """
    found = {}  # type: t.Dict[str, Member]
    for path in sorted(glob.glob(glob.escape(folder) + "/snap/*.snap"))[-1:]:
        # etcd takes an older one where the last is damaged.
        with contextlib.suppress(ValueError, KeyError, TypeError):
            found.update({member.id: member for member in _snapshot_members(path)})
    for path in sorted(glob.glob(glob.escape(folder) + "/wal/*.wal")):
        with open(path, "rb") as stream:
            for kind, entry in _records(stream):
                parsed = _change(entry) if kind == _ENTRY else None
                if parsed:
                    key, change = parsed
                    found[key] = found.get(key, Member(key, "", (), ()))._replace(**change)
    return found


def _snapshot_members(path: str) -> t.Iterator[Member]:
    """The members by the tree that etcd keeps beside its database."""
    with open(path, "rb") as stream:
        text = stream.read()
    tree, _end = json.JSONDecoder().raw_decode(text[text.index(b'{"Root":') :].decode(errors="replace"))
    for key, item in tree["Root"]["Children"]["0"]["Children"]["members"]["Children"].items():
        parsed = {name: json.loads(node["Value"]) for name, node in item["Children"].items()}
        yield Member(key, parsed.get("attributes", {}).get("name", ""), (), (), learner=bool(parsed["raftAttributes"].get("isLearner")))


def _change(entry: t.Dict[t.Any, t.Any]) -> t.Optional[t.Tuple[str, t.Dict[str, t.Any]]]:
    """What an entry of the log changes of a member: whether it votes, or its name."""
    data = entry.get("data", b"")
    if entry.get(1) == _CONFIGURATION:
        change = _numbers(data)
        return hex_id(change.get(3, 0)), {"learner": change.get(2) == _ADD_LEARNER}
    match = _NAMED.match(data)
    return (match.group(1).decode(), {"name": match.group(2).decode()}) if match else None


def lags(folder: str) -> bool:
    """Whether the database has applied more than the log records as committed, as after a power cut. Raises HaError.

    etcd with `--force-new-cluster` then writes its removal of members over entries that the database has already, which therefore keeps one of them; from
    etcd 3.6 on the database's list counts.

    """
    with _reasoned(folder):
        return read_log(os.path.join(folder, "member", "wal")).commit < read_database(os.path.join(folder, "member", "snap", "db")).commit


@contextlib.contextmanager
def _reasoned(folder: str) -> t.Iterator[None]:
    try:
        yield
    except (OSError, struct.error, ValueError, IndexError, KeyError, TypeError) as exc:
        why = getattr(exc, "strerror", None) or str(exc) or type(exc).__name__
        raise HaError(f"the data of etcd in {folder} can't be read: {why}") from None


def read_log(folder: str) -> EtcdData:
    """Identity, term and index by the newest file of the write-ahead log: each begins with the member's identity and its last state."""
    names = sorted(glob.glob(glob.escape(folder) + "/*.wal"))
    if not names:
        raise ValueError(f"{folder} has no write-ahead log")
    known: t.Dict[str, int] = {}
    with open(names[-1], "rb") as stream:
        for kind, data in _records(stream):
            if kind == _METADATA:
                known["member"], known["cluster"] = data.get(1, 0), data.get(2, 0)
            elif kind == _STATE:
                known["term"], known["commit"] = data.get(1, 0), data.get(3, 0)
            elif kind == _ENTRY:
                known["last"] = data.get(3, 0)
    commit = known.get("commit", 0)
    return EtcdData(
        member_id=hex_id(known["member"]), cluster_id=hex_id(known["cluster"]), term=known.get("term", 0), commit=commit, last=max(known.get("last", 0), commit)
    )


def _records(stream: t.BinaryIO) -> t.Iterator[t.Tuple[int, t.Dict[int, int]]]:
    """Yield the kind of each record and the numbers in it. The file was made with zeros, so it ends where a length is 0."""
    size = os.fstat(stream.fileno()).st_size
    at = 0
    while at + 8 <= size:
        stream.seek(at)
        (length,) = struct.unpack("<Q", stream.read(8))
        padding = (length >> 56) & 7 if length >> 63 else 0
        length &= (1 << 56) - 1
        if not length or at + 8 + length > size:
            return
        outer = _numbers(stream.read(min(length, _HEAD)))
        yield outer.get(1, 0), _numbers(outer.get("data", b""))
        at += 8 + length + padding


def _numbers(text: bytes) -> t.Dict[t.Any, t.Any]:
    """The numbers of a protobuf message by their fields; other values are under 'data'. A truncated message yields its complete fields."""
    found: t.Dict[t.Any, t.Any] = {}
    at = 0
    try:
        while at < len(text):
            key, at = _varint(text, at)
            value, at = _varint(text, at)
            if key & 7 == 0:
                found[key >> 3] = value
            elif key & 7 == 2:
                found["data"] = text[at : at + value]
                at += value
            else:
                break
    except IndexError:
        pass
    return found


def _varint(text: bytes, at: int) -> t.Tuple[int, int]:
    value, shift = 0, 0
    while True:
        byte = text[at]
        value |= (byte & 127) << shift
        at, shift = at + 1, shift + 7
        if byte < 128:
            return value, at


def read_database(path: str) -> EtcdData:
    """Members, revision and last applied index by the database, or by a snapshot, which is one with its hash at the end.

    A member that `--force-new-cluster` removed may be among them: etcd up to 3.5 keeps its own list elsewhere.
    """
    with open(path, "rb") as stream:
        database = _Database(stream)
        members = [json.loads(value.decode()) for _key, value, _flags in database.items(b"members")]
        last = database.last(b"key")
        applied = next((value for key, value, _flags in database.items(b"meta") if key == b"consistent_index"), b"")
    found = [
        Member(
            id=hex_id(int(item["id"])),
            name=item.get("name") or "",
            peer_urls=tuple(item.get("peerURLs") or ()),
            client_urls=tuple(item.get("clientURLs") or ()),
            learner=bool(item.get("isLearner")),
        )
        for item in members
    ]
    return EtcdData("", revision=int.from_bytes(last[:8], "big"), commit=int.from_bytes(applied, "big"), members=tuple(sorted(found)))


class _Database:
    """The buckets of a bbolt file, as its last transaction left them."""

    def __init__(self, stream: t.BinaryIO) -> None:
        self._stream = stream
        found = [meta for size in (4096, 8192, 16384, 65536) for at in (0, size) for meta in self._meta(at)]
        if not found:
            raise ValueError("its database has no valid head")
        _transaction, self._size, self._root = max(found)

    def _meta(self, at: int) -> t.Iterator[t.Tuple[int, int, int]]:
        self._stream.seek(at + _PAGE_HEAD.size)
        text = self._stream.read(_META.size)
        if len(text) < _META.size:
            return
        magic, version, size, _flags, root, _sequence, _free, _high, transaction, checksum = _META.unpack(text)
        if (magic, version) == (_MAGIC, _VERSION) and checksum == _fnv(text[:-8]):
            yield transaction, size, root

    def items(self, bucket: bytes) -> t.Iterator[Item]:
        """Yield key, value and flags of everything in a bucket."""
        yield from self._walk(self._bucket(bucket))

    def last(self, bucket: bytes) -> bytes:
        """The last key of a bucket, empty if it has none."""
        page = self._bucket(bucket)
        while True:
            flags, entries = self._entries(page)
            if not entries:
                return b""
            if flags & _LEAF:
                return t.cast(bytes, entries[-1][0])
            page = self._page(entries[-1][1])

    def _bucket(self, name: bytes) -> bytes:
        """The first page of a bucket. The parent's value holds a small bucket itself."""
        for key, value, flags in self._walk(self._page(self._root)):
            if key == name and flags & _IS_BUCKET:
                (root,) = struct.unpack_from("<Q", value)
                return self._page(root) if root else value[16:]
        raise ValueError(f"its database has no bucket '{name.decode()}'")

    def _walk(self, page: bytes) -> t.Iterator[Item]:
        flags, entries = self._entries(page)
        for entry in entries:
            if flags & _LEAF:
                yield entry
            else:
                yield from self._walk(self._page(entry[1]))

    def _page(self, number: int) -> bytes:
        self._stream.seek(number * self._size)
        head = self._stream.read(_PAGE_HEAD.size)
        own, _flags, _count, more = _PAGE_HEAD.unpack(head)
        if own != number:
            raise ValueError(f"page {number} of its database is damaged")
        return head + self._stream.read((more + 1) * self._size - _PAGE_HEAD.size)

    def _entries(self, page: bytes) -> t.Tuple[int, t.List[t.Any]]:
        """The kind of a page, and its entries: (key, value, flags) in a leaf, (key, page) in a branch."""
        _own, flags, count, _more = _PAGE_HEAD.unpack_from(page)
        found: t.List[t.Any] = []
        for number in range(count):
            if flags & _LEAF:
                at = _PAGE_HEAD.size + number * _LEAF_ITEM.size
                own, start, key, value = _LEAF_ITEM.unpack_from(page, at)
                start += at
                found.append((page[start : start + key], page[start + key : start + key + value], own))
            elif flags & _BRANCH:
                at = _PAGE_HEAD.size + number * _BRANCH_ITEM.size
                start, key, below = _BRANCH_ITEM.unpack_from(page, at)
                found.append((page[at + start : at + start + key], below))
        if not flags & (_LEAF | _BRANCH):
            raise ValueError("a page of its database is damaged")
        return flags, found


def _fnv(text: bytes) -> int:
    value = 0xCBF29CE484222325
    for byte in text:
        value = (value ^ byte) * 0x100000001B3 % (1 << 64)
    return value
