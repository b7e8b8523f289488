#!/usr/bin/python
# Copyright (c) the cloudpods.ha authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

DOCUMENTATION = r"""
module: k3s_server_url
short_description: Set the address at which a K3s server joins its cluster
description:
  - Replaces the value of K3s's option C(server) in the configuration files, unit and environment files of the host it runs on, in the spelling in
    which it stands there. Nothing else in them is changed.
  - K3s reads it at its next start, and is not restarted.
version_added: 0.1.0
author: cloudpods.ha authors (!UNKNOWN)
extends_documentation_fragment:
  - cloudpods.ha._attributes
  - cloudpods.ha._attributes.no_diff
options:
  former:
    description: The addresses to replace, as they stand in the files. Any other one stays.
    type: list
    elements: str
    required: true
  url:
    description: The new address.
    type: str
    required: true
"""

EXAMPLES = r"""
---
- name: Let K3s join at the VIP
  cloudpods.ha.k3s_server_url:
    former: ["https://192.0.2.12:6443"]
    url: https://192.0.2.10:6443
  become: true
"""

RETURN = r"""
files: {returned: success, type: list, elements: str, description: The files that were changed.}
"""

import os
import typing as t

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.cloudpods.ha.plugins.module_utils._distributions import K3S_CONFIG
from ansible_collections.cloudpods.ha.plugins.module_utils._k3s_url import config_files, replaced


def main() -> t.NoReturn:
    """Entry point."""
    module = AnsibleModule(
        argument_spec={"former": {"type": "list", "elements": "str", "required": True}, "url": {"type": "str", "required": True}}, supports_check_mode=True
    )
    found = replaced(module.params["former"], module.params["url"])
    if not module.check_mode:
        for path, text in found.items():
            _write(module, os.path.realpath(path), text)
        if set(found) - set(config_files(K3S_CONFIG)):
            # systemd keeps a unit as it was when it was read.
            module.run_command(["systemctl", "daemon-reload"], check_rc=True)
    module.exit_json(changed=bool(found), files=sorted(found))


def _write(module: AnsibleModule, path: str, text: str) -> None:
    """Replace a file at once. It may hold the token: the new one is its owner's alone until it has the old one's mode."""
    made = os.path.join(module.tmpdir, os.path.basename(path))
    with open(made, "w", encoding="utf-8", errors="surrogateescape", newline="", opener=_private) as stream:
        stream.write(text)
    module.atomic_move(made, path)


def _private(path: str, flags: int) -> int:
    return os.open(path, flags, 0o600)


if __name__ == "__main__":
    main()
