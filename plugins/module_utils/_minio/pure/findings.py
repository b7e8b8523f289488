"""The problems of a MinIO. Each finding has a code and a sentence that says what to do. Pure."""
# Copyright (c) the cloudpods.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import collections
import typing as t
from dataclasses import dataclass

from ansible_collections.cloudpods.ha.plugins.module_utils._format import printable
from ansible_collections.cloudpods.ha.plugins.module_utils._minio.pure.info import OK, ONLINE, Drive, ErasureSet, Info, PodView, host_of, merge

# docs/runbook.md explains each code.
FINDINGS = frozenset(
    "no_answer below_read_quorum healing drive_offline drives_missing drive_unplaced standalone no_parity layout_unknown deployment_ids_differ "
    "other_deployment pod_unhealthy not_initialized no_write_quorum settling heal_failed root_drive drive_refused peer_offline peer_stale".split()
)
REPAIR = "The log of its pod names the objects. Repair or delete them, heal again with `mc admin heal -r ALIAS`"
_MOUNT = "mount the folder of the local volumes as a file system of its own"
_CREDENTIALS = (
    "{0} does not accept the credentials in the environment of its pod ({1}), so the state of the drives is unknown: "
    "restart the pods after the credentials were changed, or correct the Secret"
)
_CLOCK = (
    "{0} refuses a request whose time differs from its own by more than 15 minutes ({1}), so the state of the drives is unknown: "
    "correct the clock of the controller, or that of the pod's node if it is wrong (chrony). Restart no pod"
)
_REFUSED_OTHERWISE = "{0} refuses to report the state of its drives ({1}), so that state is unknown: remove the cause. Restarting a pod does not help"
# The keys are MinIO's error codes.
_REFUSED = {"RequestTimeTooSkewed": _CLOCK, "InvalidAccessKeyId": _CREDENTIALS, "SignatureDoesNotMatch": _CREDENTIALS}


@dataclass(frozen=True)
class Finding:
    """A problem: a short code and a sentence for the operator."""

    code: str
    sentence: str

    def __post_init__(self) -> None:
        """Raise ValueError for an undocumented code, and keep MinIO's words in the sentence from controlling a terminal."""
        if self.code not in FINDINGS:
            raise ValueError(f"there is no finding {self.code}")
        object.__setattr__(self, "sentence", printable(self.sentence))


def no_answer(views: t.Sequence[PodView]) -> Finding:
    """The finding if no server answers."""
    refused = next((view for view in views if view.refused), None)
    if refused:
        return Finding("no_answer", _REFUSED.get(refused.why, _REFUSED_OTHERWISE).format(refused.name, refused.error))
    return Finding("no_answer", "no pod of this MinIO answers the admin API, so the state of its drives is unknown")


def below_read_quorum(sets: t.Sequence[ErasureSet]) -> t.Iterator[Finding]:
    """Sets with too few complete drives."""
    for item in sets:
        if not item.readable:
            yield Finding(
                "below_read_quorum",
                f"set {item.index} of pool {item.pool} has {item.healthy} complete drives of {item.total}, but {item.read_quorum} are needed to read",
            )


def credible(infos: t.Sequence[Info]) -> t.Sequence[Info]:
    """The reports with a credible layout, or all if none has one: a server that has just started may report no parity or no layout."""
    return [info for info in infos if info.erasure and all(pool.parity for pool in info.pools)] or infos


def of_layout(infos: t.Sequence[Info], expected_id: str) -> t.Iterator[Finding]:
    """Problems of the deployment's identity and layout."""
    ids = sorted({info.deployment_id for info in infos})
    if len(ids) > 1:
        yield Finding("deployment_ids_differ", f"the pods report different deployment IDs: {', '.join(ids)}")
    elif expected_id and ids and ids[0] != expected_id:
        yield Finding("other_deployment", f"the deployment ID is {ids[0]}, but it was {expected_id} before")
    found = credible(infos)
    # Later releases report a single drive as an erasure set of one drive without parity.
    if found and len(merge(found)) <= 1:
        yield Finding(
            "standalone",
            "this MinIO has no parity, like a single plain drive, so a lost drive can't be healed: approve "
            "that loss by naming the claim, as NAMESPACE/NAME, in replace_master_discard, and restore the data from a "
            "backup afterwards, or leave the claim alone",
        )
    elif len(found) < len(infos) or any(not info.erasure or not all(pool.parity for pool in info.pools) for info in found):
        yield Finding(
            "no_parity",
            f"{len(infos) - len(found) or len(infos)} of {len(infos)} servers report no parity: they have just started, or there is no parity "
            "and no drive can heal",
        )
    elif any(info.uncounted for info in found):
        yield Finding("no_answer", "a server lists no drives yet, and storageinfo does not report the layout, so the layout is not known yet")
    elif any(not info.pools or any(not 0 <= pool.parity <= pool.drives_per_set // 2 for pool in info.pools) for info in found):
        yield Finding("layout_unknown", "the drives per set and their parity can't be determined from what the servers report")


def of_drives(
    views: t.Sequence[PodView], drives: t.Sequence[Drive], sets: t.Sequence[ErasureSet], *, lost_pods: t.Collection[str], settle_seconds: int, namespace: str
) -> t.Iterator[Finding]:
    """Drives that heal, are offline or missing, or belong to no set."""
    own = {view.name: view for view in views}
    for drive in drives:
        # A single plain drive reported neither state nor set in 2021.
        if not drive.state and not sets:
            continue
        if drive.state == OK and drive.healing:
            percent = drive.progress.get("percent")
            yield Finding("healing", f"{drive.endpoint} is healing{'' if percent is None else f' ({percent} %)'}")
        elif drive.state != OK and drive.host not in lost_pods:
            yield _away(drive, own.get(drive.host), settle_seconds=settle_seconds, namespace=namespace)
    # A lost pod's drives are all lost, listed or not.
    per_pod = max((count for host, count in collections.Counter(drive.host for drive in drives).items() if host in own), default=1)
    listed = sum(drive.host not in lost_pods for drive in drives)
    total = sum(item.total for item in sets)
    if listed < total - len(lost_pods) * per_pod:
        yield Finding("drives_missing", f"{listed} of {total} drives are listed")
    unplaced = [drive.endpoint for drive in drives if drive.state == OK and min(drive.pool, drive.set_) < 0]
    if unplaced:
        yield Finding("drive_unplaced", f"{', '.join(unplaced)} belongs to no set yet")


def _away(drive: Drive, view: t.Optional[PodView], *, settle_seconds: int, namespace: str) -> Finding:
    """Why an expected drive is not `ok`.

    MinIO names a drive on the root drive's device (hazard M6) as such only if the drive appears while the server runs. A drive that existed when the
    server started is `offline` even for its own server, which runs without it.
    """
    node = view.node if view and view.node else "of its pod"
    own = [item for item in (view.info.drives if view and view.info else ()) if item.endpoint == drive.endpoint]
    for item in (drive, *own):
        if item.root_disk or item.state == "root-mount" or "root drive" in item.state:
            sentence = f"is on the root drive of node {node}, so MinIO does not use it (state {item.state}): {_MOUNT} there, then run again"
            return Finding("root_drive", f"{item.endpoint} {sentence}")
    if view and own and own[0].state == "offline" and view.live == 200 and view.uptime >= settle_seconds:
        return Finding(
            "drive_refused",
            f"{drive.endpoint} is offline for its own server, which runs: MinIO does this with a folder on the root drive or an unusable one. "
            f"See kubectl -n {namespace} logs {view.name} for the reason; for the root drive, {_MOUNT} on node {node} and restart the pod, then run again",
        )
    why = f" ({view.name}: {view.error})" if view and view.error else ""
    return Finding("drive_offline", f"{drive.endpoint} is {drive.state or 'in an unknown state'}{why}")


def of_pods(views: t.Sequence[PodView], sets: t.Sequence[ErasureSet], *, settle_seconds: int, namespace: str) -> t.Iterator[Finding]:
    """Unhealthy pods. Without a write quorum no pod answers 200 to the cluster check, and a server of 2021 that restarts does not initialize."""
    writable = all(item.writable for item in sets)
    for view in views:
        if view.ready and view.live == 200 and view.starting and not writable:
            yield Finding(
                "no_write_quorum",
                f"{view.name} was restarted and has not initialized ({view.error}): it can't while MinIO has fewer drives than its write "
                "quorum. It initializes by itself once a lost drive is replaced; restart no pod until then",
            )
        elif view.ready and view.live == 200 and view.starting:
            yield Finding(
                "not_initialized",
                f"{view.name} listens and has not initialized ({view.error}): it waits for its peers. If this lasts for a minute, it keeps outdated addresses "
                f"of them: {_restart(view.name, namespace)}",
            )
        elif view.live != 200 or view.info is None or (sets and writable and view.cluster != 200):
            answers = f"answers live {view.live}, cluster {view.cluster}" if view.live else "does not answer"
            yield Finding("pod_unhealthy", f"{view.name} {answers}{': ' + view.error if view.error else ''}")
        elif view.uptime < settle_seconds:
            yield Finding("settling", f"{view.name} has been up for {view.uptime} s, less than the settle time of {settle_seconds} s")


def _restart(pod: str, namespace: str) -> str:
    """How to restart a pod that keeps outdated addresses."""
    return (
        f"restart it, and no other pod at the same time, with kubectl -n {namespace} delete pod {pod}; then wait with kubectl -n {namespace} wait "
        f"--for=condition=Ready pod/{pod} --timeout=120s, and until this message disappears, before you restart another pod"
    )


def of_heals(drives: t.Sequence[Drive]) -> t.Iterator[Finding]:
    """Heals that ended without some objects or entire buckets, which MinIO reports as finished (hazard M3)."""
    for drive in drives:
        heal = drive.progress
        if heal and not drive.healing and (heal["objects_failed"] or heal["bytes_failed"] or (heal["finished"] and heal["queued"])):
            left = "{objects_failed} objects ({bytes_failed} bytes) failed, {objects_done} were healed".format(**heal)
            left += f", and the buckets {', '.join(heal['queued'])} were not healed" if heal["queued"] else ""
            yield Finding(
                "heal_failed",
                f"the heal of {drive.endpoint} ended incomplete: {left}. {REPAIR}, check that it reports no incomplete object, then delete "
                ".minio.sys/buckets/.healing.bin on that drive, where MinIO keeps this result, and run again",
            )


def of_peers(views: t.Sequence[PodView], lost_pods: t.Collection[str], namespace: str) -> t.Iterator[Finding]:
    """Peers that a server does not reach. If such a peer answers, the server keeps an outdated address of it (hazard M7); if the server reaches its
    drives, the peer is only slow."""
    answering = {view.name for view in views if view.ready and view.live == view.cluster == 200}
    for view in views:
        servers, drives = (view.info.servers, view.info.drives) if view.info else ((), ())
        reached = {*lost_pods, *(drive.host for drive in drives if drive.state == OK)}
        away = [server.endpoint for server in servers if server.state != ONLINE and host_of(server.endpoint) not in reached]
        stale = [endpoint for endpoint in away if host_of(endpoint) in answering]
        rest = [endpoint for endpoint in away if endpoint not in stale]
        if stale:
            sentence = f"{view.name} does not reach {', '.join(stale)}, which is Ready and answers. If this lasts, {view.name} keeps an outdated address"
            yield Finding("peer_stale", f"{sentence}: {_restart(view.name, namespace)}")
        if rest:
            yield Finding("peer_offline", f"{view.name} does not reach {', '.join(rest)}")
