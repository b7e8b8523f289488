"""The report as lines for a person at a terminal. Pure."""
# Copyright (c) the cloudpods.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import typing as t

from ansible_collections.cloudpods.ha.plugins.module_utils._models.json import Json
from ansible_collections.cloudpods.ha.plugins.module_utils._models.kubernetes import ObjectRef
from ansible_collections.cloudpods.ha.plugins.module_utils._models.plan import ClaimPlan
from ansible_collections.cloudpods.ha.plugins.module_utils._plan.text import claim_lines, object_line
from ansible_collections.cloudpods.ha.plugins.module_utils._restore import from_json


def text(data: Json, claims: t.Sequence[ClaimPlan]) -> t.Iterator[str]:
    """Yield the lines of a report. `data` is report.json, `claims` its claims as records."""
    lost = (data["lost"] or {}).get("name") or "the node"
    yield from _outcome(data, lost)
    yield ""
    yield from _phases(data, done=data["outcome"] == "done")
    backup = data["backup"]
    if backup:
        yield ""
        yield f"etcd snapshot: {backup.get('path')} on {backup.get('host')}, revision {revision(backup)}; a copy is {backup.get('controller_path')}"
    if claims:
        yield ""
        yield f"Claims that were on {lost}:"
        yield from claim_lines(claims)
    if data["touched"]:
        yield ""
        yield "Touched:" if data["outcome"] == "done" else "Planned:"
        for line in dict.fromkeys(object_line(from_json(ObjectRef, ref)) for ref in data["touched"]):
            yield f"  {line}"
    verified = (data["results"].get("verify") or {}).get("text") or []
    if verified:
        yield ""
        yield "Proof:"
        yield from (f"  {line}" for line in verified)
    yield ""
    for warning in data["warnings"]:
        yield f"WARNING: {warning}"


def _outcome(data: Json, lost: str) -> t.Iterator[str]:
    outcome = data["outcome"]
    if outcome == "done":
        yield f"DONE: {lost} was replaced by {data['replacement']['name']}"
    elif outcome == "open":
        yield f"OPEN: {lost} is not replaced yet, or the replacement is not proven"
    elif outcome == "refused":
        yield f"REFUSED: {lost} is not replaced, and nothing was changed"
    else:
        yield f"STOPPED: {lost} is not replaced yet"
        if not data["refusals"]:
            yield f"  {data['failure']}"
    for refusal in data["refusals"]:
        yield "  [{code}] {observed}".format(**refusal)
        yield "      -> {remedy}".format(**refusal)
    if outcome == "failed":
        yield "  Fix the cause, then run the same command again; it continues from here."


def revision(backup: Json) -> str:
    """The revision of the snapshot. Where no program reads that of the file, it has at least the store's of just before."""
    read = backup.get("revision_read", True)
    return f"{backup.get('revision')}{'' if read else ' or newer, proven by size and hash alone'}"


def _phases(data: Json, *, done: bool) -> t.Iterator[str]:
    for item in data["phases"]:
        waited = sum(wait["seconds"] for wait in item["waits"])
        yield "  {0:<18} {1}{2}".format(
            item["phase"],
            ("interrupted" if done else "not finished") if item["seconds"] is None else f"{item['seconds']} s",
            f", {waited} s of them waiting for the cluster" if waited and item["seconds"] is not None else "",
        )
