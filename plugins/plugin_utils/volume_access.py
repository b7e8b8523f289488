"""Lets the replacement read the volumes of the master that leaves: by a key of this run, which can run nothing but a read-only rsync daemon."""
# Copyright (c) the cloudpods.ha authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import base64
import posixpath
import re
import typing as t

from ansible_collections.cloudpods.ha.plugins.module_utils._errors import Unsafe, several
from ansible_collections.cloudpods.ha.plugins.module_utils._models.json import Json
from ansible_collections.cloudpods.ha.plugins.module_utils._plan import moves
from ansible_collections.cloudpods.ha.plugins.module_utils._plan.failure import reason
from ansible_collections.cloudpods.ha.plugins.plugin_utils.phase import Phase

# On the replacement it holds the key, on the other machine the configuration of rsync.
FOLDER = "/root/.cloudpods-ha-volumes"
# The replacement logs in as this controller does. sudo keeps the user's name, and drops the port.
_LOGIN = 'echo "login ${SUDO_USER:-$(id -un)} $SSH_CONNECTION"; sed "s/^/source /" /etc/ssh/ssh_host_*_key.pub'
_RESTRICTED = "no-pty,no-agent-forwarding,no-port-forwarding,no-X11-forwarding,no-user-rc"


class Login(t.NamedTuple):
    """How to log in to a host. `port` is 0 if the connection does not show it."""

    user: str
    port: int
    known_hosts: str

    @property
    def authorized_keys(self) -> str:
        return f"~{self.user}/.ssh/authorized_keys"


def parse_login(output: str) -> Login:
    """Parse the output of the login script. A shell's profile may print other lines."""
    lines = output.splitlines()
    words = next((line.split() for line in reversed(lines) if line.startswith("login ")), ["login", "root"])
    return Login(words[1], int(words[5]) if len(words) == 6 else 0, "".join(line + "\n" for line in lines if line.startswith("source ")))


def _comment(plan: Json) -> str:
    """The key's comment, by which a later run finds the key of a killed one."""
    return f"cloudpods.ha: volumes of {plan['lost']['name']}"


class Room(Phase):
    """Refuses unless the task's host, the replacement, has room for the `folders` of the other machine."""

    OPTIONS: t.ClassVar[Json] = {"folders": {"type": "list", "elements": "dict", "required": True}}

    def carry_out(self) -> Json:
        targets = self.do("folder_info", paths=[move["target"] for move in self.plan["moves"] if not move["copied"]])["folders"]
        found = [Unsafe(*item) for item in moves.room(self.plan, self.options["folders"], targets)]
        return {"changed": False, "failed": True, **several(found)} if found else {"changed": False}


class MakeKey(Phase):
    """Makes the key on the task's host, the replacement, and ends the copies of a killed run."""

    def carry_out(self) -> Json:
        self.do("volume_copy", keys=FOLDER, state="absent")
        self.do("ansible.builtin.file", path=FOLDER, state="directory", mode="0700")
        self.do("ansible.builtin.command", argv=["ssh-keygen", "-q", "-t", "ecdsa", "-N", "", "-C", _comment(self.plan), "-f", FOLDER + "/key"])
        return {"changed": True, "public_key": base64.b64decode(self.host.content(FOLDER + "/key.pub")).decode().strip()}


class Grant(Phase):
    """Serves the volumes of the task's host to the key. The result's `source` are options of the module volume_copy."""

    OPTIONS: t.ClassVar[Json] = {"public_key": {"type": "str", "required": True}, "port": {"type": "int", "required": True}}

    def carry_out(self) -> Json:
        login = parse_login(self.host.login_output(_LOGIN))
        self.do("host_files", files=[{"path": FOLDER + "/rsyncd.conf", "content": moves.rsyncd(self.plan)}], folder_mode="0700")
        self.do("ansible.builtin.file", path=posixpath.dirname(login.authorized_keys), state="directory", owner=login.user, mode="0700")
        # An existing file keeps its owner and mode.
        exists = self.do("ansible.builtin.stat", path=login.authorized_keys, get_checksum=False)["stat"]["exists"]
        new: Json = {} if exists else {"create": True, "owner": login.user, "mode": "0600"}
        sudo = "" if login.user == "root" else "sudo -n "
        line = f'command="{sudo}rsync --server --daemon --config={FOLDER}/rsyncd.conf .",{_RESTRICTED} ' + self.options["public_key"]
        self.do("ansible.builtin.lineinfile", path=login.authorized_keys, regexp=re.escape(_comment(self.plan)) + "$", line=line, **new)
        source = {"keys": FOLDER, "address": self.plan["lost"]["addresses"][0], "port": login.port or self.options["port"], "user": login.user}
        return {"changed": True, "source": source, "known_hosts": login.known_hosts}


class Reach(Phase):
    """Refuses unless the task's host, the replacement, can list the volumes."""

    OPTIONS: t.ClassVar[Json] = {"source": {"type": "dict", "required": True}, "known_hosts": {"type": "str", "required": True}}

    def carry_out(self) -> Json:
        source = self.options["source"]
        self.do("host_files", files=[{"path": FOLDER + "/known_hosts", "content": self.options["known_hosts"]}])
        reached = self.host.ask("volume_copy", **source, state="reachable")
        if reached.get("failed"):
            raise Unsafe(
                "VOLUME_COPY",
                f"{self.plan['replacement']['host']} can't copy volumes from {self.plan['leaving']}: {reason(reached).rstrip('.')}.",
                f"Install rsync on both, and let the first connect to the second by SSH as {source['user']}. No volume was touched.",
            )
        return {"changed": False}


class Withdraw(Phase):
    """Ends the copies on the task's host and removes the key. `serves`: the host is the one that leaves."""

    OPTIONS: t.ClassVar[Json] = {"serves": {"type": "bool", "required": True}}

    def carry_out(self) -> Json:
        if self.options["serves"]:
            path = parse_login(self.host.login_output(_LOGIN)).authorized_keys
            self.changed = self.do("ansible.builtin.lineinfile", path=path, regexp=re.escape(_comment(self.plan)) + "$", state="absent")["changed"]
        return {"changed": self.do("volume_copy", keys=FOLDER, state="absent").get("changed") or self.changed}
