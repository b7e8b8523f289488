#!/usr/bin/python
# Copyright (c) the cloudpods.ha authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

DOCUMENTATION = r"""
module: joining_host_info
short_description: Check that nothing on a host would keep it from joining a control plane
description:
  - Finds what the program that joins checks too late or not at all, such as closed ports, files of an earlier control plane, a missing service, a proxy.
  - Fails with every refusal at once, each with its code. Changes nothing.
version_added: 0.2.0
author: cloudpods.ha authors (!UNKNOWN)
extends_documentation_fragment:
  - cloudpods.ha._attributes
  - cloudpods.ha._attributes.info_module
options:
  name: {description: "The name of this host, for the refusals.", type: str, required: true}
  provider: {description: Kind of the control plane., type: str, choices: [kubeadm, k3s], required: true}
  clean: {description: "Whether no interrupted join will be reset first, whose files and ports would be no obstacle.", type: bool, default: true}
  installed: {description: Whether the service that joins must be installed already., type: bool, default: true}
  survivors: {description: "Addresses of the masters, which the host must reach, and without a proxy.", type: list, elements: str, default: []}
  ports: {description: TCP ports of the masters., type: list, elements: int, default: []}
  timeout: {description: Seconds to wait for one connection., type: float, default: 5}
  endpoint: {description: The name at which each kubelet reaches the API., type: str, default: ""}
  volumes: {description: "Lost volumes, C(path) and C(claim) of each, whose folders must not exist here.", type: list, elements: dict, default: []}
  paths: {description: "Sockets and files that the configuration names, and that no survivor's copy can replace.", type: list, elements: path, default: []}
  settings: {description: "C(folders) and C(files) from which K3s reads settings, and the paths that the join writes (C(written)).", type: dict, default: {}}
  environment: {description: Variables that the join adds to those of the service., type: dict, default: {}}
  node_secret: {description: The Secret with K3s's password of a machine of this host's name., type: str, default: ""}
  protects_kernel: {description: Whether kubelet will protect the kernel's settings., type: bool, default: false}
"""

EXAMPLES = r"""
---
- name: Check that the new host could join
  cloudpods.ha.joining_host_info:
    name: master-4
    provider: kubeadm
    survivors: [192.0.2.12, 192.0.2.13]
    ports: [2379, 2380, 6443]
"""

RETURN = r"""
refusals: {description: "Each reason against the join, as C(code), C(observed) and C(remedy).", type: list, elements: dict, returned: failure}
program: {description: Whether the host has the program of K3s., type: bool, returned: success, sample: false}
"""

import os
import typing as t

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.cloudpods.ha.plugins.module_utils._distributions import K3S_NODE_PASSWORD, K3S_PROGRAM, PROVIDERS
from ansible_collections.cloudpods.ha.plugins.module_utils._errors import HaError, Unsafe, several
from ansible_collections.cloudpods.ha.plugins.module_utils._host import joining
from ansible_collections.cloudpods.ha.plugins.module_utils._host.ports import probe
from ansible_collections.cloudpods.ha.plugins.module_utils._join.block import block
from ansible_collections.cloudpods.ha.plugins.module_utils._runner import Runner, module_runner


def refusals(run: Runner, params: t.Mapping[str, t.Any]) -> t.Iterator[Unsafe]:
    """Yield every obstacle to the join on this host. Raises HaError for the path of a volume that can't be one."""
    name, provider, settings = params["name"], PROVIDERS[params["provider"]], params["settings"]
    accept, closed = probe(params["survivors"], params["ports"], timeout=params["timeout"])
    missing = len(params["survivors"]) * len(params["ports"]) - len(accept) - len(closed)
    if closed or missing > 0:
        seen = ", ".join(closed) or f"{missing} ports of the survivors"
        yield Unsafe("PORT_CLOSED", f"{name} can't connect to {seen}.", "Fix firewall and routes first.")
    if params["endpoint"] and not joining.resolves(params["endpoint"]):
        observed = f"{name} can't resolve {params['endpoint']}, the name at which every kubelet reaches the API."
        yield Unsafe("JOIN_PREFLIGHT", observed, "Add it to DNS, or to /etc/hosts there as on the survivors.")
    try:
        block(params["volumes"], check_mode=True)
    except Unsafe as exc:
        yield exc
    beside = joining.settings_beside(settings.get("folders", ()), settings.get("files", ()), settings.get("written", ()))
    if beside:
        yield Unsafe("K3S_CONFIG", f"On {name} K3s would also read {', '.join(beside)}.", "Remove these files first.")
    if params["node_secret"] and not os.path.exists(K3S_NODE_PASSWORD):
        yield Unsafe(
            "K3S_NODE_PASSWORD",
            f"K3s has the password of an earlier machine with the name of {name}, and would reject this one.",
            f"Make sure that no such machine lives, then forget it: kubectl -n kube-system delete secret {params['node_secret']}.",
        )
    found = list(
        joining.obstacles(
            joining.read(run, provider),
            provider,
            direct=params["survivors"],
            **{key: params[key] for key in ("clean", "installed", "protects_kernel", "environment")},
        )
    )
    found += [f"there is no {path}, which the configuration names: make it as on the survivors" for path in params["paths"] if not os.path.exists(path)]
    if found:
        yield Unsafe("REPLACEMENT_UNFIT", f"{name} could not join: {'; '.join(found)}.", "Mend this there, then run again.")


def main() -> t.NoReturn:
    """Entry point."""
    module = AnsibleModule(
        argument_spec={
            "name": {"type": "str", "required": True},
            "provider": {"type": "str", "choices": ["kubeadm", "k3s"], "required": True},
            "clean": {"type": "bool", "default": True},
            "installed": {"type": "bool", "default": True},
            "survivors": {"type": "list", "elements": "str", "default": []},
            "ports": {"type": "list", "elements": "int", "default": []},
            "timeout": {"type": "float", "default": 5},
            "endpoint": {"type": "str", "default": ""},
            "volumes": {"type": "list", "elements": "dict", "default": []},
            "paths": {"type": "list", "elements": "path", "default": []},
            "settings": {"type": "dict", "default": {}},
            "environment": {"type": "dict", "default": {}, "no_log": True},
            "node_secret": {"type": "str", "default": "", "no_log": False},
            "protects_kernel": {"type": "bool", "default": False},
        },
        supports_check_mode=True,
    )
    try:
        found = list(refusals(module_runner(module), module.params))
    except HaError as exc:
        module.fail_json(msg=str(exc))
    if found:
        module.fail_json(**several(found))
    module.exit_json(changed=False, program=os.path.exists(K3S_PROGRAM))


if __name__ == "__main__":
    main()
