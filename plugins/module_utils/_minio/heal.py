"""Lets MinIO heal objects that lack parts, through its admin API.

MinIO deletes an object with too few parts when it heals it, so only objects that are proven readable may be healed.
"""
# Copyright (c) the cloudpods.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import contextlib
import time
import typing as t
from urllib.parse import quote

from ansible_collections.cloudpods.ha.plugins.module_utils._errors import HaError
from ansible_collections.cloudpods.ha.plugins.module_utils._minio.http import PLAIN, Server
from ansible_collections.cloudpods.ha.plugins.module_utils._minio.pure.parts import INTERNAL, Key, Left
from ansible_collections.cloudpods.ha.plugins.module_utils._models.json import Json

with contextlib.suppress(ImportError):  # reported by check_imports() of http
    import urllib3.exceptions

_OPTIONS = {"recursive": True, "dryRun": False, "remove": False, "recreate": False, "scanMode": 1, "nolock": False}
_SAMPLE = 20


class _TimeOver(Exception):
    pass


def heal(server: Server, folders: t.Sequence[str], *, seconds: float) -> Json:
    """Heal each of these BUCKET/PREFIX, or everything for an empty one. Returns {objects, incomplete, sample, complete}. Raises HaError."""
    deadline = time.monotonic() + seconds
    objects, complete = 0, True
    failed: t.List[Json] = []
    try:
        for folder in sorted({findable(item) for item in folders}):
            for item in _healed(server, folder, deadline):
                objects += item.get("type") == "object"
                error = incomplete(item)
                if error:
                    failed.append({"object": str(item.get("object") or ""), "version": str(item.get("versionId") or ""), "error": error})
    except _TimeOver:
        complete = False
    except (urllib3.exceptions.HTTPError, OSError, AttributeError, LookupError, TypeError, ValueError) as exc:
        raise HaError(f"the heal broke off: {str(exc)[:200] or type(exc).__name__}") from exc
    return {"objects": objects, "incomplete": len(failed), "sample": failed[:_SAMPLE], "complete": complete}


def findable(path: str) -> str:
    """BUCKET/NAME, or the nearest folder above it that MinIO finds: it looks for a name in the encoding of its URL."""
    while quote(path, safe=PLAIN) != path:
        path = path.rpartition("/")[0]
    return path


def around_unreadable(left: t.Mapping[Key, Left]) -> t.List[str]:
    """The BUCKET/PREFIX of each object that lacks a part, unless its heal would reach an object with too few parts."""
    unreadable = [f"{key[0]}/{key[1]}" for key, found in left.items() if found.parts < found.needed]
    lacking = {findable(f"{key[0]}/{key[1]}") for key, found in left.items() if found.needed <= found.parts < found.total and key[0] != INTERNAL}
    return sorted(prefix for prefix in lacking if not any(name.startswith(prefix.rstrip("/")) for name in unreadable))


def incomplete(item: Json) -> str:
    """Why an item is still incomplete after the heal, or nothing.

    An item with an error lists every drive that answers as `ok`, which proves nothing. Releases of 2021 skip a version that is equal on all drives, and call
    it corrupt on each.
    """
    if item.get("detail"):
        return str(item["detail"])[:200]
    before, after = ([str(drive.get("state")) for drive in (item.get(when) or {}).get("drives") or []] for when in ("before", "after"))
    if str(item.get("versionId") or "") not in ("", "null") and "corrupt" in before and set(before) <= {"corrupt", "offline"}:
        return ""
    states = after or before
    bad = [state for state in states if state != "ok"]
    if bad:
        return f"{len(bad)} of {len(states)} drives: {', '.join(sorted(set(bad)))}"
    return "" if states or item.get("type") != "object" else "no drive is reported"


def _healed(server: Server, folder: str, deadline: float) -> t.Iterator[Json]:
    """Start a heal and yield its items. Stops it and raises _TimeOver after the deadline."""
    path = "heal/" + folder
    token = str(server.admin("POST", path, body=_OPTIONS, query={"forceStart": "true"})["clientToken"])
    wait = 0.1
    while True:
        answer = server.admin("POST", path, query={"clientToken": token})
        items = answer.get("Items") or answer.get("items") or []
        yield from items
        summary = answer.get("Summary") or answer.get("summary")
        if summary == "finished":
            return
        if summary == "stopped":
            raise HaError(str(answer.get("Detail") or answer.get("detail") or "the server stopped it"))
        if time.monotonic() >= deadline:
            server.admin("POST", path, query={"forceStop": "true"}, body=_OPTIONS)
            raise _TimeOver
        # The server buffers at most a thousand items, and goes on as they are read.
        wait = 0.1 if items else min(2.0, wait * 2)
        time.sleep(wait)
