"""Runs the program that joins the replacement, which is the task's host."""
# Copyright (c) the cloudpods.ha authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import contextlib
import json
import typing as t

from ansible.errors import AnsibleConnectionFailure
from ansible_collections.cloudpods.ha.plugins.module_utils._distributions import host_port
from ansible_collections.cloudpods.ha.plugins.module_utils._errors import HaError, ObjectChanged
from ansible_collections.cloudpods.ha.plugins.module_utils._join.pure import k3s_log, kubeadm, rehearsal
from ansible_collections.cloudpods.ha.plugins.module_utils._join.pure.credentials import SECRETS
from ansible_collections.cloudpods.ha.plugins.module_utils._models.json import Json
from ansible_collections.cloudpods.ha.plugins.module_utils._plan.failure import reason
from ansible_collections.cloudpods.ha.plugins.plugin_utils.phase import ModuleFailed, Phase

# The exit code of timeout(1).
_TOO_LONG = 124
# A proxy of the machine is for packages, not for its own masters.
_DIRECT = (
    'PATH=$PATH:/usr/local/bin:/opt/bin NO_PROXY="$0${NO_PROXY:+,$NO_PROXY}${no_proxy:+,$no_proxy}"; no_proxy=$NO_PROXY; '
    'export PATH NO_PROXY no_proxy; exec "$@"'
)


class Program(Phase):
    """A host that becomes unreachable fails the task, and does not end the run: the credentials of the join are still to be revoked."""

    OPTIONS: t.ClassVar[Json] = {"timeout": {"type": "int", "required": True}}

    def attempt(self, module: str, **arguments: t.Any) -> Json:
        """The result of a module, which is a failure with `unreachable` if the host is."""
        try:
            return self.host.ask(module, **arguments)
        except AnsibleConnectionFailure as exc:
            return {"failed": True, "unreachable": True, "msg": str(exc)}

    def execute(self, *argv: str) -> Json:
        """The result of a program with a time limit."""
        limit = self.options["timeout"]
        done = self.attempt("ansible.builtin.command", argv=["timeout", str(limit), *argv])
        return {**done, "msg": f"it did not end within {limit} s"} if done.get("rc") == _TOO_LONG else done


class Kubeadm(Program):
    """Runs `kubeadm join`, or in a rehearsal only the checks with which it begins."""

    OPTIONS: t.ClassVar[Json] = {
        **Program.OPTIONS,
        "rehearses": {"type": "bool", "default": False},
        "credentials": {"type": "dict", "required": True, "no_log": True},
        # The port of the API server to join.
        "port": {"type": "int", "required": True},
        # The configuration with the credentials, and files that kubeadm-config names, which are kept where they exist.
        "file": {"type": "path", "required": True},
        "files": {"type": "list", "elements": "dict", "default": []},
        "skip_phases": {"type": "list", "elements": "str", "required": True},
        # What is reached without a proxy.
        "direct": {"type": "list", "elements": "str", "required": True},
    }

    def carry_out(self) -> Json:
        host, given = self.plan["replacement"]["host"], self.options
        direct, skipped = ["sh", "-c", _DIRECT, ",".join(given["direct"])], given["skip_phases"]
        files = [{"path": given["file"], "content": self._configuration()}, *({**item, "keep": True} for item in given["files"])]
        self.do("host_files", hidden=True, files=files)
        if given["rehearses"]:
            # If the operator skips the checks, the phase still reads what the join reads.
            ignored = ["--ignore-preflight-errors=all"] if "preflight" in skipped else []
            checked = self.execute(*direct, "kubeadm", "join", "phase", "preflight", "--config", given["file"], *ignored)
            verdict = rehearsal.verdict(checked, host, ignored=bool(ignored))
            if not verdict["ok"]:
                raise HaError(verdict["reason"])
            return {"changed": False}
        self.changed = True
        done = self.execute(*direct, "kubeadm", "join", "--config", given["file"], *(["--skip-phases=" + ",".join(skipped)] if skipped else []))
        if done.get("unreachable"):
            raise HaError(f"{host} could not be reached during kubeadm join: {done['msg']}")
        if done.get("failed"):
            raise ModuleFailed(done)
        return done

    def _configuration(self) -> str:
        new, credentials = self.plan["replacement"], self.options["credentials"]
        document = kubeadm.join_configuration(
            kubernetes_version=self.connection["kubernetes_version"],
            endpoint=host_port(self.plan["executor"]["ip"], self.options["port"]),
            token=credentials["token"],
            ca_hash=credentials["ca_hash"],
            certificate_key=credentials["certificate_key"],
            name=new["name"],
            ip=new["ip"],
            addresses=self.plan["replacement_ips"],
            port=self.options["port"],
            cri_socket=credentials.get("cri_socket") or "",
        )
        # JSON is YAML in which every string stays a string.
        return json.dumps(document, indent=2)


class Fetch(Phase):
    """Copies a file of the task's host to the controller."""

    OPTIONS: t.ClassVar[Json] = {"source": {"type": "path", "required": True}, "destination": {"type": "path", "required": True}}

    def carry_out(self) -> Json:
        self.host.fetch(self.options["source"], self.options["destination"])
        return {"changed": True}


class K3s(Program):
    """Sets K3s up and starts it, which joins by that, or stops it and says why it did not join."""

    OPTIONS: t.ClassVar[Json] = {
        **Program.OPTIONS,
        # The program on the controller, empty where the host has it.
        "copy": {"type": "path", "required": True},
        "program": {"type": "path", "required": True},
        "files": {"type": "list", "elements": "dict", "required": True, "no_log": True},
        "links": {"type": "list", "elements": "dict", "required": True},
        "secrets": {"type": "list", "elements": "str", "required": True, "no_log": True},
    }

    def carry_out(self) -> Json:
        host, limit, given = self.plan["replacement"]["host"], self.options["timeout"], self.options
        self.changed = True
        if given["copy"]:
            self.host.put(given["copy"], given["program"], "0755")
        self.do("host_files", hidden=True, files=given["files"], links=given["links"])
        former = self.plan.get("node_password")
        if former:
            # K3s keeps the password of the machine that had this name. A Secret with another UID belongs to another machine.
            with contextlib.suppress(ObjectChanged):
                self.connect().delete(f"{SECRETS}/{former['name']}", uid=former["uid"])
        started = self.attempt("ansible.builtin.systemd_service", name="k3s", enabled=True, daemon_reload=True)
        if not started.get("failed"):
            started = self.execute("systemctl", "start", "k3s")
        if not started.get("failed"):
            return {"changed": True}
        # Before anything else can fail: systemd would restart it unattended.
        stopped = self.attempt("ansible.builtin.systemd_service", name="k3s", state="stopped")
        # JSON encodes a message with a non-UTF-8 byte as a list of numbers. K3s writes much after the reason, which may stand where this start began.
        argv = ["journalctl", "-u", "k3s", "-o", "json", "--all", f"--since=-{limit + 60}s", "-n", "3000", "--no-pager"]
        log = self.attempt("ansible.builtin.command", hidden=True, argv=argv)
        raise HaError(f"K3s did not join on {host}: {k3s_log.failure(log, stopped, {'msg': reason(started)}, given['secrets'])}")
