# Copyright (c) the cloudpods.ha authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Writes files on the controller that only their owner can read, without a module's process for each."""

from __future__ import annotations

import typing as t

from ansible.plugins.action import ActionBase
from ansible_collections.cloudpods.ha.plugins.module_utils._errors import HaError
from ansible_collections.cloudpods.ha.plugins.module_utils._private import as_json, keep, write

_SPEC = {
    "folders": {"type": "list", "elements": "path", "required": True},
    "files": {
        "type": "list",
        "elements": "dict",
        "default": [],
        "options": {
            "name": {"type": "str", "required": True},
            # As "str", a mapping that ansible-core 2.16 made of text which looks like one would be written in Python's notation.
            "text": {"type": "raw"},
            "data": {"type": "raw"},
        },
        "mutually_exclusive": [("text", "data")],
        "required_one_of": [("text", "data")],
    },
    "copies": {"type": "path"},
}


class ActionModule(ActionBase):
    """Runs on the controller only. No result, diff or error holds what is written."""

    _supports_check_mode = True
    _requires_connection = False
    TRANSFERS_FILES = False

    def run(self, tmp: t.Any = None, task_vars: t.Any = None) -> t.Dict[str, t.Any]:
        super().run(tmp, task_vars)
        _validation, given = self.validate_argument_spec(_SPEC)  # type: ignore[no-untyped-call]
        changed: t.List[str] = []
        try:
            # Before anything is written.
            contents = {_name(item): _content(item) for item in given["files"]}
            if given["copies"] and not self._task.check_mode:
                changed += keep(given["folders"][0], list(contents), given["copies"])
            write(given["folders"], contents, check_mode=self._task.check_mode, changed=changed)
        except HaError as exc:
            return {"failed": True, "changed": bool(changed), "msg": str(exc), "paths": changed}
        return {"changed": bool(changed), "paths": changed}


def _name(item: t.Mapping[str, t.Any]) -> str:
    name = str(item["name"])
    if name in ("", ".", "..") or "/" in name:
        raise HaError(f"{name!r} is not a plain file name. Nothing was written.")
    return name


def _content(item: t.Mapping[str, t.Any]) -> bytes:
    """What is written. An error does not quote it."""
    if item["data"] is not None:
        try:
            return as_json(item["data"])
        except (TypeError, ValueError):
            raise HaError(f"The data of {item['name']} can't be written as JSON. Nothing was written.") from None
    if not isinstance(item["text"], str):
        raise HaError(f"The text of {item['name']} is not text; pass a value as data. Nothing was written.")
    # A server may send an incomplete character.
    return item["text"].encode("utf-8", "replace")
