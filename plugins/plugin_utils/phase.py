"""What the phases of a replacement share that one process on the controller carries out. The action `phase` runs them."""
# Copyright (c) the cloudpods.ha authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import time
import typing as t

from ansible.utils.display import Display
from ansible_collections.cloudpods.ha.plugins.module_utils._errors import ApiRefused, ApiUnavailable, HaError
from ansible_collections.cloudpods.ha.plugins.module_utils._format import printable
from ansible_collections.cloudpods.ha.plugins.module_utils._k8s.client import KubeApi, connect
from ansible_collections.cloudpods.ha.plugins.module_utils._models.json import Json
from ansible_collections.cloudpods.ha.plugins.module_utils._plan.failure import reason
from ansible_collections.cloudpods.ha.plugins.module_utils._plan.phases import permit
from ansible_collections.cloudpods.ha.plugins.module_utils._wait import Wait, Waited, wait


class Host(t.Protocol):
    """The task's host."""

    def ask(self, module: str, *, hidden: bool = False, **arguments: t.Any) -> Json:
        """The result of a module, of this collection unless its name has a dot. The answer of a `hidden` one is in no log."""

    def fetch(self, source: str, destination: str) -> None:
        """Copy a file to the controller. Raises HaError."""

    def put(self, source: str, destination: str, mode: str) -> bool:
        """Copy a file of the controller to the host. Returns whether that was needed. Raises HaError."""

    def content(self, source: str) -> str:
        """A file in Base64. Raises HaError."""

    def login_output(self, script: str) -> str:
        """The output of a shell script that the login user runs."""


class ModuleFailed(HaError):
    """A module failed on the task's host. Its result becomes the task's."""

    def __init__(self, answer: Json) -> None:
        super().__init__(reason(answer))
        self._answer = answer

    def result(self) -> Json:
        return {**self._answer, "msg": str(self)}


class Phase:
    """A phase, or a part of one. `carry_out` is its work, of which a HaError becomes the task's failure."""

    # The phase of the plan without whose permission nothing is done; empty for what only reads.
    ACTS = ""
    OPTIONS: t.ClassVar[Json] = {}

    def __init__(self, given: Json, host: Host, *, dry: bool = False) -> None:
        self.plan, self.connection, self.options = given["plan"], given["connection"], given["options"]
        self.host, self.dry = host, dry
        self.changed = False
        self.waits: t.List[Json] = []
        self._backup = given["backup"]

    def run(self) -> Json:
        """Return the task's result. Raises HaError."""
        refused = permit(self.plan, self.ACTS, self._backup) if self.ACTS else ""
        if refused:
            raise HaError(refused)
        return self.carry_out()

    def carry_out(self) -> Json:
        """Do the work, and return the task's result. Raises HaError."""
        raise NotImplementedError

    def connect(self) -> KubeApi:
        """A connection to the API, which writes nothing in check mode. Raises HaError."""
        return connect(self.connection["kubeconfig"], check_mode=self.dry)

    def do(self, module: str, *, hidden: bool = False, **arguments: t.Any) -> Json:
        """The result of a module on the task's host. Raises ModuleFailed."""
        answer = self.host.ask(module, hidden=hidden, **arguments)
        if answer.get("failed"):
            raise ModuleFailed({"msg": reason(answer)} if hidden else answer)
        return answer

    @property
    def survivor(self) -> Json:
        """What the modules that ask etcd need to know of the survivor that the plan uses."""
        executor = self.plan["executor"]
        return {"provider": self.connection["provider"], "node_name": executor["name"], "node_ip": executor["ip"]}

    def until(self, what: str, usual: str, limit: float, look: t.Callable[[], t.Tuple[bool, str]]) -> Waited:
        """Wait for a state, with the option `delay` between two looks. An API server that does not answer is asked again."""

        def patient() -> t.Tuple[bool, str]:
            try:
                return look()
            except (ApiRefused, ApiUnavailable) as exc:
                return False, str(exc)

        waited = wait(Wait(what, usual, limit, self.options["delay"]), patient, self.show)
        self.waits += waited.entry(what)
        return waited

    @staticmethod
    def show(line: str) -> None:
        """Print a line. Names and messages of the cluster are data: an escape sequence in them does not reach the terminal."""
        Display().display(printable(line))


def now() -> str:
    """The time, RFC 3339 in UTC."""
    return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
