"""The task's host, for actions that ask it by modules."""
# Copyright (c) the cloudpods.ha authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import base64
import pathlib
import shlex
import typing as t

from ansible.plugins.action import ActionBase
from ansible_collections.cloudpods.ha.plugins.module_utils._errors import HaError
from ansible_collections.cloudpods.ha.plugins.module_utils._models.json import Json


class HostAction(ActionBase):
    """An action that keeps its `task_vars`."""

    _supports_check_mode = True
    TRANSFERS_FILES = False
    task_vars: t.Any = None

    def ask(self, module: str, *, hidden: bool = False, **arguments: t.Any) -> Json:
        """The result of a module, of this collection unless its name has a dot. The answer of a `hidden` one is in no log."""
        name = module if "." in module else "cloudpods.ha." + module
        # The play context controls the connection's log, the task controls the module's log on the host.
        before = self._play_context.no_log, self._task.no_log
        if hidden:
            self._play_context.no_log = self._task.no_log = True
        try:
            return t.cast(Json, self._execute_module(module_name=name, module_args=arguments, task_vars=self.task_vars))
        finally:
            self._play_context.no_log, self._task.no_log = before

    def fetch(self, source: str, destination: str) -> None:
        """Copy a file to the controller. One that takes privileges to read passes through the memory of both machines."""
        readable = self._low_level_execute_command("test -r " + shlex.quote(source), sudoable=False)  # type: ignore[no-untyped-call]
        if readable["rc"] == 0:
            self._connection.fetch_file(source, destination)
            return
        pathlib.Path(destination).write_bytes(base64.b64decode(self.content(source)))

    def put(self, source: str, destination: str, mode: str) -> bool:
        """Copy a file of the controller to the host, unless it is there. Returns whether it was copied. Raises HaError."""
        task = self._task.copy()
        task.args = {"src": source, "dest": destination, "mode": mode}
        more = {"connection": self._connection, "play_context": self._play_context, "loader": self._loader, "templar": self._templar}
        copy = self._shared_loader_obj.action_loader.get("ansible.legacy.copy", task=task, shared_loader_obj=self._shared_loader_obj, **more)
        done = copy.run(task_vars=self.task_vars)
        if done.get("failed"):
            raise HaError(f"{destination} can't be written: {done.get('msg') or 'no reason given'}")
        return bool(done.get("changed"))

    def content(self, source: str) -> str:
        """A file in Base64. Raises HaError."""
        found = self.ask("ansible.builtin.slurp", hidden=True, src=source)
        if "content" not in found:
            raise HaError(f"{source} can't be read: {found.get('msg') or 'no reason given'}")
        return str(found["content"])

    def login_output(self, script: str) -> str:
        """The output of a shell script that the login user runs."""
        return str(self._low_level_execute_command(script, sudoable=False)["stdout"])  # type: ignore[no-untyped-call]
