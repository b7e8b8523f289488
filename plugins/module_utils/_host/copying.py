"""Copies a folder from another machine to this one by rsync over SSH, and proves that both are the same."""
# Copyright (c) the cloudpods.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

import os
import shutil
import signal
import subprocess
import sys
import time
import typing as t

from ansible_collections.cloudpods.ha.plugins.module_utils._errors import CommandFailed, HaError
from ansible_collections.cloudpods.ha.plugins.module_utils._runner import path as program_path

# Owners, modes, times, links, hard links, ACLs and extended attributes, of all that is there and of nothing else.
_SAME = ("-aHAX", "--numeric-ids", "--delete")
# Files that changed or vanished while they were read: a program writes to them.
_MOVING = (23, 24)
# A connection without a byte for minutes may be cut by a firewall; Ansible leaves out empty lines before the result.
_BEAT = 30
_NAMES = 5

# argv -> (exit code, standard output, standard error)
Program = t.Callable[[t.Sequence[str]], t.Tuple[int, str, str]]


class Source(t.NamedTuple):
    """Where rsync serves the folders. `keys` is the folder on this machine with the key and the other machine's host keys."""

    address: str
    port: int
    user: str
    keys: str

    def at(self, name: str) -> str:
        """The address of a folder, or with an empty name of their list."""
        host = f"[{self.address}]" if ":" in self.address else self.address
        return f"{self.user}@{host}::{name + '/' if name else ''}"

    def shell(self) -> str:
        """The remote shell that rsync uses."""
        options = {
            "IdentitiesOnly": "yes",
            "BatchMode": "yes",
            "StrictHostKeyChecking": "yes",
            "HostKeyAlias": "source",
            "UserKnownHostsFile": self.keys + "/known_hosts",
            "GlobalKnownHostsFile": "/dev/null",
            "ConnectTimeout": "60",
            "ServerAliveInterval": "15",
            "ServerAliveCountMax": "8",
        }
        words = ["ssh", "-F", "/dev/null", "-i", self.keys + "/key", "-p", str(self.port)]
        return " ".join(words + ["-o {0}={1}".format(*item) for item in options.items()])


def run(argv: t.Sequence[str]) -> t.Tuple[int, str, str]:
    """Run a program that may take hours."""
    environment = {**os.environ, "LC_ALL": "C.UTF-8", "PATH": program_path()}
    try:
        process = subprocess.Popen(
            list(argv), stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.PIPE, env=environment, universal_newlines=True
        )
    except OSError as exc:
        return 127, "", str(exc)
    while True:
        try:
            out, err = process.communicate(timeout=_BEAT)
            return process.returncode, out, err
        except subprocess.TimeoutExpired:
            sys.stdout.write("\n")
            sys.stdout.flush()


def reach(source: Source, program: Program = run) -> None:
    """Prove that the folders are served. Raises CommandFailed."""
    _asked(source, program, (), source.at(""))


def copy_live(source: Source, name: str, target: str, program: Program = run) -> bool:
    """Copy a folder whose files may change meanwhile. A copy that was cut goes on where it was. Whether anything was copied. Raises CommandFailed."""
    os.makedirs(target, exist_ok=True)
    return bool(_asked(source, program, (*_SAME, "--sparse", "--partial", "--itemize-changes"), source.at(name), target + "/", allowed=_MOVING))


def copy_rest(source: Source, name: str, target: str, program: Program = run) -> bool:
    """Copy what changed since, of a folder that no program uses any more, and compare all of it by checksum. Whether anything was copied. Raises HaError."""
    # In place: a large file of a database is not rewritten for the few blocks that differ.
    changed = bool(_asked(source, program, (*_SAME, "--inplace", "--itemize-changes"), source.at(name), target + "/"))
    compare = (*_SAME, "--checksum", "--dry-run", "--itemize-changes")
    if _asked(source, program, compare, source.at(name), target + "/"):
        _asked(source, program, (*_SAME, "--sparse", "--checksum"), source.at(name), target + "/")
        changed = True
        differ = _asked(source, program, compare, source.at(name), target + "/")
        if differ:
            raise HaError(f"the copy in {target} still differs from its original: {'; '.join(differ[:_NAMES])}")
    return changed


def _asked(source: Source, program: Program, options: t.Sequence[str], *paths: str, allowed: t.Collection[int] = ()) -> t.List[str]:
    """The lines that rsync printed."""
    rc, out, err = program(["rsync", *options, "-e", source.shell(), *paths])
    if rc != 0 and rc not in allowed:
        lines = [line for line in err.splitlines() if line.strip()]
        raise CommandFailed("rsync", rc, " ".join(lines[:_NAMES])[:600] or "no output")
    return [line for line in out.splitlines() if line.strip()]


def end(keys: str, proc: str = "/proc") -> bool:
    """End what still copies with these keys, as after a run that was killed, and remove them. Whether there was anything. Raises HaError."""
    deadline, found = time.time() + 20, False
    while True:
        left = [pid for pid in filter(str.isdigit, os.listdir(proc)) if int(pid) != os.getpid() and keys in _arguments(os.path.join(proc, pid))]
        if not left:
            break
        if time.time() > deadline:
            raise HaError(f"processes that copy with the keys in {keys} can't be ended: {', '.join(left)}")
        found = True
        for pid in left:
            try:
                os.kill(int(pid), signal.SIGKILL)
            except ProcessLookupError:  # it ended meanwhile
                continue
        time.sleep(0.1)
    if os.path.isdir(keys):
        shutil.rmtree(keys)
        found = True
    return found


def _arguments(process: str) -> str:
    try:
        with open(process + "/cmdline", encoding="utf-8", errors="replace") as stream:
            words = stream.read().split("\0")
    except OSError:  # it ended meanwhile
        return ""
    return " ".join(words) if os.path.basename(words[0]) in ("rsync", "ssh") else ""
