"""Finds obstacles to a join on this machine that the joining program would report too late or not at all.

kubeadm checks much of a machine before it joins (`kubeadm join phase preflight`), and not what is here. K3s checks nothing: it starts, and fails.
Sources: kubeadm, app/phases/certs and app/phases/kubeconfig (a file that exists is kept, and refused if it does not fit); k3s, pkg/daemons and
pkg/cgroups; kubelet, pkg/kubelet/cm.
"""
# Copyright (c) the cloudpods.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

import os
import socket
import typing as t

from ansible_collections.cloudpods.ha.plugins.module_utils._distributions import Provider
from ansible_collections.cloudpods.ha.plugins.module_utils._endpoints import text_of
from ansible_collections.cloudpods.ha.plugins.module_utils._format import human, reached_directly
from ansible_collections.cloudpods.ha.plugins.module_utils._host.facts import free_bytes
from ansible_collections.cloudpods.ha.plugins.module_utils._host.residue import listening
from ansible_collections.cloudpods.ha.plugins.module_utils._runner import Runner

# Written by a new member before it serves: two logs, a database, and the copy it receives.
_ROOM = 512 << 20
# The kernel settings that kubelet compares with protectKernelDefaults.
KERNEL = {
    "vm/overcommit_memory": "1",
    "vm/panic_on_oom": "0",
    "kernel/panic": "10",
    "kernel/panic_on_oops": "1",
    "kernel/keys/root_maxkeys": "1000000",
    "kernel/keys/root_maxbytes": "25000000",
}


class Machine(t.NamedTuple):
    """The state of this machine. `environment` is what systemd gives the service that joins; `kernel` are the settings in KERNEL; `cgroups` are the
    controllers of the kernel, empty if unknown; `unit` is systemd's LoadState of the service, empty if unknown."""

    left: t.Tuple[str, ...] = ()
    ports: t.FrozenSet[int] = frozenset()
    unit: str = ""
    environment: t.Mapping[str, str] = {}
    kernel: t.Mapping[str, str] = {}
    cgroups: t.FrozenSet[str] = frozenset()
    free: int = _ROOM


def read(run: Runner, provider: Provider) -> Machine:
    """Describe this machine, as a host of this provider that has not joined."""
    service = provider.units[0]
    shown = _pairs(run(["systemctl", "show", "-p", "LoadState,Environment", service])[1])
    everywhere = _pairs(run(["systemctl", "show-environment"])[1])
    return Machine(
        left=tuple(path for path in provider.kept_by_join if os.path.lexists(path)),
        ports=frozenset().union(*(listening(text_of(path)) for path in ("/proc/net/tcp", "/proc/net/tcp6"))),
        unit=shown.get("LoadState", ""),
        environment={**everywhere, **_pairs("\n".join(shown.get("Environment", "").split()))},
        kernel={name: text_of("/proc/sys/" + name).strip() for name in KERNEL},
        cgroups=frozenset(_cgroups()),
        free=free_bytes(provider.etcd_data),
    )


def obstacles(
    machine: Machine,
    provider: Provider,
    *,
    clean: bool = True,
    installed: bool = True,
    direct: t.Sequence[str] = (),
    protects_kernel: bool = False,
    environment: t.Optional[t.Mapping[str, str]] = None,
) -> t.Iterator[str]:
    """Yield each obstacle as a sentence without its period.

    `clean`: nothing of an interrupted join is there, which would be reset first. `installed`: the service is on the machine already. `direct` are the
    masters' addresses; `environment` is what the join adds to that of the service.
    """
    if machine.left and clean:
        one = len(machine.left) == 1
        paths = " and ".join(machine.left)
        yield f"{paths} {'is' if one else 'are'} left of an earlier control plane: remove {'it' if one else 'them'}, or reinstall the machine"
    taken = sorted(machine.ports & set(provider.join_ports))
    if taken and clean:
        yield f"port {' and '.join(map(str, taken))} is in use: stop what listens there (ss -ltnp)"
    if provider.etcd_in_pod and installed and machine.unit in ("not-found", "masked"):
        service = provider.units[0]
        masked = machine.unit == "masked"
        remedy = f"systemctl unmask {service}" if masked else f"install the package with {service}.service"
        yield f"the service {service} is {'masked' if masked else 'not installed'}: {remedy}"
    proxied = _proxied({**machine.environment, **(environment or {})}, direct)
    if proxied:
        yield f"systemd gives its services a proxy, also for {' and '.join(proxied)}: add {'them' if len(proxied) > 1 else 'it'} to NO_PROXY there"
    wrong = [name for name, value in KERNEL.items() if protects_kernel and machine.kernel.get(name, "") not in ("", value)]
    if wrong:
        settings = ", ".join(f"{name.replace('/', '.')}={KERNEL[name]}" for name in wrong)
        yield f"the configuration has kubelet protect the kernel's settings, and it would not start: set {settings} (sysctl), as on the survivors"
    if machine.cgroups and "memory" not in machine.cgroups and not provider.etcd_in_pod:
        yield "the kernel has no cgroup for memory, without which K3s ends: add cgroup_enable=memory to its command line"
    if machine.free < _ROOM:
        yield f"{provider.etcd_data} has {human(machine.free)} free, and etcd needs {human(_ROOM)}: free some space, or mount a larger disk there"


def resolves(name: str) -> bool:
    """Whether this machine knows the address of a name, as kubelet would look it up."""
    try:
        return bool(socket.getaddrinfo(name, None))
    except (OSError, UnicodeError):
        return False


def settings_beside(folders: t.Iterable[str], files: t.Iterable[str], written: t.Collection[str]) -> t.List[str]:
    """The files from which K3s would read settings too, in these folders and of these names, without those that the join writes."""
    found = {path for path in files if os.path.lexists(path)}
    for folder in folders:
        names = os.listdir(folder) if os.path.isdir(folder) else []
        found |= {os.path.join(folder, name) for name in names if name.lower().endswith((".yaml", ".yml", ".conf"))}
    return sorted(found - set(written))


def _proxied(environment: t.Mapping[str, str], hosts: t.Iterable[str]) -> t.List[str]:
    """The hosts that a Go program with this environment asks through a proxy over HTTPS."""

    def value(name: str) -> str:
        return environment.get(name.upper()) or environment.get(name) or ""

    return [host for host in hosts if not reached_directly(value("no_proxy"), host)] if value("https_proxy") else []


def _pairs(text: str) -> t.Dict[str, str]:
    """NAME=VALUE on each line; systemd may quote the whole value."""
    found = (line.partition("=") for line in text.splitlines() if "=" in line)
    return {name.strip().strip("\"'"): value.strip().lstrip("$").strip("\"'") for name, _equals, value in found}


def _cgroups() -> t.Iterator[str]:
    """The controllers of cgroups that the kernel offers: version 2 lists them in one file, version 1 says which are enabled."""
    unified = text_of("/sys/fs/cgroup/cgroup.controllers").split()
    if unified:
        yield from unified
        return
    for line in text_of("/proc/cgroups").splitlines():
        words = line.split()
        if len(words) == 4 and words[3] == "1":
            yield words[0]
