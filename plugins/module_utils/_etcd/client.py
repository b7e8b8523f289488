"""Reads and changes the etcd cluster through the member of this host. Needs etcd 3.4 or later (API v3).

The only file that runs etcdctl. It implements check mode: nothing is removed or written.
"""
# Copyright (c) the cloudpods.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

import contextlib
import json
import os
import shutil
import typing as t
from concurrent.futures import ThreadPoolExecutor

from ansible_collections.cloudpods.ha.plugins.module_utils._distributions import PROVIDERS, PUSHED_PROGRAMS, Provider, etcdctl_argv, etcdutl_argv
from ansible_collections.cloudpods.ha.plugins.module_utils._endpoints import api_port, argument, etcd_urls, text_of
from ansible_collections.cloudpods.ha.plugins.module_utils._errors import CommandFailed
from ansible_collections.cloudpods.ha.plugins.module_utils._etcd.pure import parse
from ansible_collections.cloudpods.ha.plugins.module_utils._etcd.pure.quorum import MemberToRemove, removal
from ansible_collections.cloudpods.ha.plugins.module_utils._models.etcd import Etcd, Member
from ansible_collections.cloudpods.ha.plugins.module_utils._models.refusal import Refusal
from ansible_collections.cloudpods.ha.plugins.module_utils._runner import Runner

# Options of every module that talks to etcd; documented in doc_fragments/_etcd.py.
ETCD_ARGUMENTS: t.Mapping[str, t.Mapping[str, t.Any]] = {
    "provider": {"type": "str", "choices": sorted(PROVIDERS), "default": "kubeadm"},
    "node_name": {"type": "str", "required": True},
    "node_ip": {"type": "str", "required": True},
}

T = t.TypeVar("T")


class EtcdClient:
    """etcdctl in this host's etcd pod, or on the host if the provider runs etcd without a pod.

    Every method raises CommandFailed when etcdctl fails or its output can't be parsed.

    """

    def __init__(self, *, run: Runner, provider: Provider, node_name: str, node_ip: str, check_mode: bool = False) -> None:
        self.provider = provider
        self.node_name = node_name
        self.check_mode = check_mode
        self._node_ip = node_ip
        self._run = run
        self._api_port = api_port(provider)
        # From etcd's configuration: K3s listens on one loopback address only, not always that of the Node's family.
        self._own = etcd_urls(provider, "listen-client-urls", "")[0]
        self._where = f"in pod etcd-{node_name}" if provider.etcd_in_pod else f"on {node_name}"

    def read(self, unreachable: t.Callable[[Member], str] = lambda _member: "") -> Etcd:
        """The members, each read through its own endpoint, with alarms and the version of this host's member.

        `unreachable` returns why a member can be skipped, or nothing.
        """
        head, members = self._ask(("member", "list"), lambda answer: (parse.header(answer), parse.members(answer)))
        # In parallel, since a dead member takes 5 s.
        with ThreadPoolExecutor(max_workers=len(members) + 2) as pool:
            asked, alarms = pool.submit(self.status), pool.submit(self._ask, ("alarm", "list"), parse.alarms)
            probed = tuple(pool.map(lambda member: self._probe(member, unreachable), members))
        status = asked.result()
        return Etcd(
            executor=self.node_name,
            executor_id=head.member_id,
            cluster_id=head.cluster_id,
            version=status.version,
            members=probed,
            alarms=alarms.result(),
            db_size=status.db_size,
            quota=status.quota or self._quota(),
        )

    def _quota(self) -> int:
        """The quota by the configuration of this host's member."""
        given = argument(text_of(self.provider.etcd_mark), "quota-backend-bytes")
        return int(given) if given.isdigit() and int(given) else _QUOTA

    def status(self) -> parse.Status:
        """The status of this host's member."""
        return self._ask(("endpoint", "status"), parse.status)

    def revision(self) -> int:
        """The revision of the store, read linearizably through this host's member."""
        return self._ask(_LINEARIZABLE_READ, parse.header).revision

    def remove(self, member_id: str) -> None:
        """Remove a member by its ID without a safety check, which remove_member() has."""
        if not self.check_mode:
            self._ask(("member", "remove", member_id), parse.header)

    def lead_elsewhere(self, member: Member, voter_id: str) -> bool:
        """Hand the leadership over to another voter, so that the member's end costs no election. Returns whether the member was the leader."""
        leads = self.status().leader == member.id
        if leads and not self.check_mode:
            # Only the leader itself can do it. Without it the others elect one, which takes a second.
            with contextlib.suppress(CommandFailed):
                self._output((*self._etcdctl(member.client_urls[0]), "move-leader", voter_id), "move-leader")
        return leads

    def save_snapshot(self, path: str, *, timeout: int) -> None:
        """Save a snapshot to a path that etcdctl sees, within `timeout` seconds."""
        # The last of two equal flags counts: a snapshot takes longer than a query.
        self._output((*self._etcdctl(), f"--command-timeout={timeout}s", "snapshot", "save", path), "snapshot save")

    def snapshot_revision(self, path: str) -> t.Optional[int]:
        """The revision of a snapshot file that etcdctl sees; None where no program here reads such files.

        etcdctl reads them up to etcd 3.5, etcdutl from 3.5 on. The image of etcd in Kubernetes 1.34.0 and 1.34.1 has etcdctl 3.6 and no etcdutl.
        """
        etcdutl = etcdutl_argv(self.provider, node_name=self.node_name, node_ip=self._node_ip, program=program_path("etcdutl"), api_port=self._api_port)
        failures = []
        for head in (self._etcdctl(), etcdutl):
            rc, out, err = self._run((*head, "snapshot", "status", path, "-w", "json"))
            if parse.lacks_command(out, err):
                continue
            try:
                return self._parsed(self._good(rc, out, err, "snapshot status"), parse.snapshot_revision, "snapshot status")
            except CommandFailed as exc:
                failures.append(exc)
        if not failures:
            return None
        raise CommandFailed(failures[-1].program, failures[-1].rc, "; ".join(exc.detail for exc in failures))

    def _probe(self, member: Member, unreachable: t.Callable[[Member], str]) -> Member:
        """Read through one member only: a probe of several endpoints at once would hide a dead one (hazard
        E2).
        """
        if not member.started:
            return member._replace(error="it never started")
        if member.learner:
            return member._replace(error="a learner serves no reads")
        error = unreachable(member)
        if error:
            return member._replace(error=error)
        try:
            head = self._ask(_LINEARIZABLE_READ, parse.header, endpoint=member.client_urls[0])
        except CommandFailed as exc:
            return member._replace(error=exc.detail)
        found = member._replace(cluster_id=head.cluster_id, revision=head.revision)
        if head.member_id != member.id:
            return found._replace(error=f"{member.client_urls[0]} answered as member {head.member_id}")
        return found._replace(healthy=True)

    def _ask(self, command: t.Sequence[str], read: t.Callable[[t.Any], T], *, endpoint: str = "") -> T:
        what = " ".join(command[:2])
        return self._parsed(self._output((*self._etcdctl(endpoint), *command, "-w", "json"), what), read, what)

    def _etcdctl(self, endpoint: str = "") -> t.List[str]:
        return etcdctl_argv(
            self.provider,
            node_name=self.node_name,
            node_ip=self._node_ip,
            endpoint=endpoint or self._own,
            program=program_path("etcdctl"),
            api_port=self._api_port,
        )

    def _output(self, argv: t.Sequence[str], what: str) -> str:
        return self._good(*self._run(argv), what)

    def _good(self, rc: int, out: str, err: str, what: str) -> str:
        if rc != 0:
            raise CommandFailed(self._program(what), rc, parse.reason(out, err))
        return out

    def _parsed(self, out: str, read: t.Callable[[t.Any], T], what: str) -> T:
        try:
            return read(json.loads(out))
        except (ValueError, TypeError, KeyError, IndexError, AttributeError, RecursionError) as exc:
            detail = f"its output can't be parsed: {out[:120]!r}"
            raise CommandFailed(self._program(what), 0, detail) from exc

    def _program(self, what: str) -> str:
        return f"etcdctl {what} {self._where}"


def program_path(name: str) -> str:
    """The path of an etcd program on this host: the operator's copy, else the one in PATH; the bare name without one."""
    pushed = f"{PUSHED_PROGRAMS}/{name}"
    return pushed if os.access(pushed, os.X_OK) else shutil.which(name) or name


_LINEARIZABLE_READ = ("get", "health", "--consistency=l")
# Without a quota of its own etcd has this one.
_QUOTA = 2 << 30


class Removal(t.NamedTuple):
    """The result of a removal. With refusals, nothing was done; in check mode, `after` is the membership that would remain."""

    changed: bool
    before: Etcd
    after: Etcd
    refusals: t.Tuple[Refusal, ...] = ()


def step_down(client: EtcdClient, target: MemberToRemove) -> Removal:
    """Prepare a living member for its stop: prove that etcd can do without it, and move the leadership away from it."""
    before = client.read()
    verdict = removal(before, target)
    members = () if verdict.refusals else [member for member in before.members if member.id == target.id]
    return Removal(changed=any(client.lead_elsewhere(member, before.executor_id) for member in members), before=before, after=before, refusals=verdict.refusals)


def remove_member(client: EtcdClient, target: MemberToRemove) -> Removal:
    """Remove a member if etcd's current state makes that safe; a member that is already gone is no change."""
    before = client.read()
    verdict = removal(before, target)
    if verdict.refusals or not verdict.present:
        return Removal(changed=False, before=before, after=before, refusals=verdict.refusals)
    remaining = tuple(member for member in before.members if member.id != target.id)
    if client.check_mode:
        return Removal(changed=True, before=before, after=before._replace(members=remaining))
    if target.living:
        client.lead_elsewhere(next(member for member in before.members if member.id == target.id), before.executor_id)
    try:
        client.remove(target.id)
    except CommandFailed:
        # A removal whose answer was lost may have been committed: the member list decides.
        after = client.read()
        if any(member.id == target.id for member in after.members):
            raise
        return Removal(changed=True, before=before, after=after)
    return Removal(changed=True, before=before, after=client.read())
