#!/usr/bin/python
# Copyright (c) the cloudpods.ha authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

DOCUMENTATION = r"""
module: quorum_lock
short_description: Hold the lock of a restoration of etcd's quorum on a host
description:
  - In a cluster that can't be written, the lock is a file on each survivor, which names the run that holds it.
  - The lock of a run of this controller that has ended is taken over by itself. One of another controller is taken over on request.
version_added: 0.2.0
author: cloudpods.ha authors (!UNKNOWN)
extends_documentation_fragment:
  - cloudpods.ha._attributes
  - cloudpods.ha._attributes.no_diff
options:
  state:
    description: Whether the lock is to be held or released.
    type: str
    choices: [held, released]
    default: held
  take_over:
    description: Whether to take over the lock of a run of another controller, which is certainly dead.
    type: bool
    default: false
  mine:
    description: Identity of this run. The controller gives it.
    type: dict
    default: {}
  instead_of:
    description: Identity of a run that is known to have ended. The controller gives it.
    type: dict
    default: {}
"""

EXAMPLES = r"""
---
- name: Hold the lock
  cloudpods.ha.quorum_lock:
  register: lock
"""

RETURN = r"""
holder:
  description: The run that holds the lock, as USER@CONTROLLER and its number.
  type: str
  returned: always
"""

import typing as t

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.cloudpods.ha.plugins.module_utils._errors import HaError
from ansible_collections.cloudpods.ha.plugins.module_utils._quorum import lock, names


def main() -> t.NoReturn:
    """Entry point."""
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "choices": ["held", "released"], "default": "held"},
            # The action plugin decides.
            "take_over": {"type": "bool", "default": False},
            "mine": {"type": "dict", "default": {}},
            "instead_of": {"type": "dict", "default": {}},
        },
        supports_check_mode=True,
    )
    mine = module.params["mine"]
    found = lock.holder(names.FOLDER)
    try:
        if module.check_mode:
            changed = (found == mine) == (module.params["state"] == "released")
        elif module.params["state"] == "released":
            changed, found = lock.release(names.FOLDER, mine), {}
        else:
            changed, found = lock.take(names.FOLDER, mine, instead_of=module.params["instead_of"])
    except HaError as exc:
        module.fail_json(**exc.result())
    module.exit_json(changed=changed, holder=found.get("holder", ""), found=found)


if __name__ == "__main__":
    main()
