#!/usr/bin/python
# Copyright (c) the cloudpods.ha authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

DOCUMENTATION = r"""
module: quorum_restore
short_description: Carry out an act of a restoration of etcd's quorum on this master
description:
  - Each act can be repeated. The journal in V(/var/backups/cloudpods-ha/restore-quorum) says which are done, so one that is done changes nothing.
  - It acts only for the run that holds the lock, see M(cloudpods.ha.quorum_lock).
version_added: 0.2.0
author: cloudpods.ha authors (!UNKNOWN)
extends_documentation_fragment:
  - cloudpods.ha._attributes
  - cloudpods.ha._attributes.no_diff
options:
  act:
    description:
      - What to do. The acts on the survivor are V(stop), V(copy), V(reset), V(start) (kubeadm), V(open) and V(close), in this order.
      - V(park) stops a master that lives and is not the one that is restored.
      - V(put_back) puts back what was there before, until V(open) was begun.
    type: str
    choices: [close, copy, open, park, put_back, reset, start, stop]
    required: true
  provider:
    description: Provider of the control plane.
    type: str
    choices: [k3s, kubeadm]
    required: true
  record:
    description: What the plan says of the restoration, for the journal.
    type: dict
    default: {}
  holder:
    description: The run that holds the lock.
    type: str
    required: true
  timeout:
    description: Seconds after which each wait gives up.
    type: int
    default: 300
"""

EXAMPLES = r"""
---
- name: Stop etcd and the API server
  cloudpods.ha.quorum_restore:
    act: stop
    provider: kubeadm
    record: "{{ plan.journal }}"
    holder: "{{ lock.holder }}"
"""

RETURN = r"""
journal:
  description: The journal after this act. C(archive) names the copy of what was there before.
  type: dict
  returned: success
open:
  description: Whether the restored cluster may have taken writes, so that nothing is put back any more.
  type: bool
  returned: success
"""

import typing as t

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.cloudpods.ha.plugins.module_utils._distributions import PROVIDERS
from ansible_collections.cloudpods.ha.plugins.module_utils._errors import HaError
from ansible_collections.cloudpods.ha.plugins.module_utils._quorum import lock, names
from ansible_collections.cloudpods.ha.plugins.module_utils._quorum.acts import Restoration
from ansible_collections.cloudpods.ha.plugins.module_utils._runner import module_runner

_PUT_BACK = "put_back"
_ACTS = (names.STOP, names.COPY, names.RESET, names.START, names.OPEN, names.CLOSE, names.PARK, _PUT_BACK)


def main() -> t.NoReturn:
    """Entry point."""
    module = AnsibleModule(
        argument_spec={
            "act": {"type": "str", "choices": sorted(_ACTS), "required": True},
            "provider": {"type": "str", "choices": sorted(PROVIDERS), "required": True},
            "record": {"type": "dict", "default": {}},
            "holder": {"type": "str", "required": True},
            "timeout": {"type": "int", "default": 300},
        },
        supports_check_mode=True,
    )
    act = module.params["act"]
    try:
        lock.require(names.FOLDER, module.params["holder"])
        work = Restoration(module_runner(module), PROVIDERS[module.params["provider"]], patience=module.params["timeout"], check_mode=module.check_mode)
        if act == _PUT_BACK:
            changed = work.put_back()
        else:
            if not module.check_mode:
                work.begin(module.params["record"])
            changed = work.carry_out(act)
    except HaError as exc:
        module.fail_json(**exc.result())
    module.exit_json(changed=changed, journal=work.journal, open=names.OPEN in work.touched)


if __name__ == "__main__":
    main()
