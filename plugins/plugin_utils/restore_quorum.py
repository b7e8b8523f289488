"""Carries out one act of a restoration on the task's host, a survivor, with the files that travel between it and the controller."""
# Copyright (c) the cloudpods.ha authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import hashlib
import pathlib
import typing as t

from ansible.errors import AnsibleConnectionFailure
from ansible.utils.hashing import secure_hash
from ansible_collections.cloudpods.ha.plugins.module_utils._distributions import PROBE_PORTS
from ansible_collections.cloudpods.ha.plugins.module_utils._errors import HaError, Unsafe
from ansible_collections.cloudpods.ha.plugins.module_utils._models.json import Json
from ansible_collections.cloudpods.ha.plugins.module_utils._private import write
from ansible_collections.cloudpods.ha.plugins.module_utils._quorum import names
from ansible_collections.cloudpods.ha.plugins.module_utils._quorum.plan import recorded_others, unsilenced
from ansible_collections.cloudpods.ha.plugins.plugin_utils.phase import Phase


class RestorationAct(Phase):
    """An unreachable host fails the task and does not end the run, which still has to put back what was there."""

    OPTIONS: t.ClassVar[Json] = {
        "act": {"type": "str", "required": True},
        "host": {"type": "str", "required": True},
        "holder": {"type": "str", "required": True},
        "fenced": {"type": "list", "elements": "str", "default": []},
        "directory": {"type": "path", "required": True},
        "timeout": {"type": "int", "required": True},
    }

    def carry_out(self) -> Json:
        act, record = self.options["act"], self.plan["journal"]
        try:
            if act in (names.STOP, names.RESET, names.OPEN):
                self._prove_silent()
            if act == names.RESET:
                for key, destination in (("path", names.SNAPSHOT), ("token", names.SNAPSHOT_TOKEN)):
                    if record["snapshot"].get(key):
                        self.host.put(record["snapshot"][key], destination, "0600")
            done = self.do("quorum_restore", provider=self.plan["provider"], record=record, **{key: self.options[key] for key in ("act", "holder", "timeout")})
            self.changed = done["changed"]
            if act == names.COPY:
                self._fetch(done["journal"]["archive"])
        except AnsibleConnectionFailure as exc:
            raise HaError(f"{self.options['host']} can't be reached any more: {exc}.") from None
        return {"changed": self.changed, "journal": done["journal"]}

    def _prove_silent(self) -> None:
        """Raise Unsafe if another master has come back since the plan: consent and copy may take minutes."""
        others = [item for item in recorded_others(self.plan["journal"]) if item.name not in self.options["fenced"]]
        if others:
            probed = self.do("port_probe", addresses=[address for item in others for address in item.addresses], ports=list(PROBE_PORTS))
            refusal = next(unsilenced(others, probed["open"], probed["closed"]), None)
            if refusal:
                raise Unsafe(*refusal)

    def _fetch(self, archive: Json) -> None:
        """Copy the archive to the controller unless it is there. Raises HaError if the copy differs."""
        copy = pathlib.Path(self.options["directory"], self.plan["id"] + ".tar.gz")

        def whole() -> bool:
            return bool(secure_hash(str(copy), hashlib.sha256) == archive["sha256"])

        if whole():
            return
        self.changed = True
        # The file is private from its first byte on.
        write([str(copy.parent)], {copy.name: b""})
        self.host.fetch(archive["path"], str(copy))
        if not whole():
            raise HaError(f"The copy on the controller differs from that of {self.options['host']}. Check the controller's disk.")
