# Copyright (c) the cloudpods.ha authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plans how to restore etcd's quorum from a survivor."""

from __future__ import annotations

import datetime
import json
import os
import pathlib
import re
import typing as t

import yaml
from ansible.plugins.action import ActionBase
from ansible_collections.cloudpods.ha.plugins.module_utils import _stored
from ansible_collections.cloudpods.ha.plugins.module_utils._errors import HaError, Unsafe
from ansible_collections.cloudpods.ha.plugins.module_utils._etcd.data import read_database
from ansible_collections.cloudpods.ha.plugins.module_utils._etcd.snapshot import inspect
from ansible_collections.cloudpods.ha.plugins.module_utils._host.facts import free_bytes
from ansible_collections.cloudpods.ha.plugins.module_utils._models.host import Host
from ansible_collections.cloudpods.ha.plugins.module_utils._models.quorum import Snapshot, Survivor, Wish
from ansible_collections.cloudpods.ha.plugins.module_utils._plan import failure
from ansible_collections.cloudpods.ha.plugins.module_utils._plan.settings import absent, misspelt
from ansible_collections.cloudpods.ha.plugins.module_utils._quorum.plan import plan, to_probe
from ansible_collections.cloudpods.ha.plugins.module_utils._quorum.text import finished
from ansible_collections.cloudpods.ha.plugins.module_utils._restore import from_json
from ansible_collections.cloudpods.ha.plugins.module_utils._serialize import to_json

PREFIX = "restore_quorum_"
SPECS = pathlib.Path(__file__).resolve().parents[2] / "roles" / "restore_quorum" / "meta" / "argument_specs.yml"
# In the names of this collection's own snapshots.
_TAKEN = re.compile(r"(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d)Z")
_SPEC = {
    "survivors": {"type": "list", "elements": "dict", "required": True},
    "probes": {"type": "list", "elements": "dict", "default": []},
    "fenced": {"type": "list", "elements": "str", "default": []},
    "snapshot": {"type": "path", "default": ""},
    "directory": {"type": "path", "required": True},
}


class ActionModule(ActionBase):
    """Runs on the controller only."""

    _supports_check_mode = True
    _requires_connection = False
    TRANSFERS_FILES = False

    def run(self, tmp: t.Any = None, task_vars: t.Any = None) -> t.Dict[str, t.Any]:
        super().run(tmp, task_vars)
        _validation, given = self.validate_argument_spec(_SPEC)  # type: ignore[no-untyped-call]
        known = yaml.safe_load(SPECS.read_text(encoding="utf-8"))["argument_specs"]["main"]["options"]
        slips = list(misspelt((name for name in task_vars or {} if name.startswith(PREFIX)), known, prefix=PREFIX))
        if slips:
            return {"failed": True, "changed": False, "msg": " ".join(slips) + " Nothing was changed."}
        try:
            survivors = [_survivor(item) for item in given["survivors"]]
            wish = Wish(
                fenced=tuple(name for name in given["fenced"] if not absent(name, {})),
                snapshot=_snapshot(given["snapshot"]) if given["snapshot"] else None,
                free_bytes=free_bytes(os.path.expanduser(given["directory"])),
                inventory=tuple((task_vars or {}).get("ansible_inventory_sources") or ()),
                directory=given["directory"],
            )
        except HaError as exc:
            return {"failed": True, "changed": False, **exc.result()}
        answers, closed = ({where for item in given["probes"] for where in item.get(key) or []} for key in ("open", "closed"))
        made = to_json(plan(survivors, wish, answers=answers, closed=closed))
        made["journal"] = _stored.marked(_stored.RESTORATION, made["journal"])
        after = list(finished(made["journal"], wish)) if made["state"] != "refused" else []
        # A run that was killed in its last act has restored the quorum, but left its lock and no report.
        complete = made["state"] == "nothing_to_do" and _is_reported(given["directory"], made["journal"])
        return {"changed": False, "addresses": to_probe(survivors, wish), "plan": made, "after": after, "complete": complete}


def _is_reported(directory: str, journal: t.Mapping[str, t.Any]) -> bool:
    """Whether the controller has the journal of this finished restoration."""
    try:
        kept = json.loads(pathlib.Path(directory, "restore-quorum/journal.json").read_text(encoding="utf-8"))
    except (OSError, ValueError):
        return False
    return isinstance(kept, dict) and all(kept.get(key) == journal.get(key) for key in ("covers", "closed"))


def _survivor(result: t.Mapping[str, t.Any]) -> Survivor:
    """A survivor by its result. Raises Unsafe for the journal of a newer release."""
    if "survivor" not in result:
        name = str(result[result["ansible_loop_var"]])
        return Survivor(Host(name=name, role="survivor", reachable=False, error=failure.reason(dict(result))))
    found = from_json(Survivor, result["survivor"])
    newer = _stored.newer(_stored.RESTORATION, found.journal.get("format", 1), found.journal.get("release")) if found.journal else ""
    if newer:
        raise Unsafe("JOURNAL_UNREADABLE", f"On {found.host.name} {newer} began to restore the quorum.", f"Go on with {newer}.")
    return found


def _snapshot(path: str) -> Snapshot:
    found = inspect(path)
    if not found.valid:
        return Snapshot(path, error=found.error or "it is no complete snapshot")
    match = _TAKEN.search(os.path.basename(path))
    moment = datetime.datetime.fromtimestamp(os.stat(path).st_mtime, datetime.timezone.utc).strftime("%Y-%m-%d %H:%M:%S UTC, by its file's time")
    taken = "{0}-{1}-{2} {3}:{4}:{5} UTC".format(*match.groups()) if match else moment
    try:
        data = read_database(path)
    except (OSError, ValueError, KeyError, IndexError) as exc:
        return Snapshot(path, error=f"it can't be read: {exc}")
    token = os.path.splitext(path)[0] + ".token"
    return Snapshot(path, token if os.path.isfile(token) else "", found.sha256, found.size_bytes, taken, data.revision, data.members)
