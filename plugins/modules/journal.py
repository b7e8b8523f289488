#!/usr/bin/python
# Copyright (c) the cloudpods.ha authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: journal
short_description: Write the journal of a replacement
description:
  - Writes the ConfigMap C(kube-system/cloudpods-ha-LOST). It is written only in the version that was read, so that a run whose plan is out of date fails
    instead of overwriting what another run recorded.
version_added: 0.1.0
author: cloudpods.ha authors (!UNKNOWN)
extends_documentation_fragment:
  - cloudpods.ha._kubeconfig
options:
  lost:
    description: Name of the lost node.
    type: str
    required: true
  state:
    description: >-
      The whole journal, in the shape that docs/contracts.md gives under The journal. Its C(version) is the resource version in which it was read; without one
      there must be no journal yet, or only the finished one of an earlier loss of a node of this name.
    type: dict
    required: true
attributes:
  check_mode:
    support: full
    description: Nothing is written.
  diff_mode:
    support: none
    description: The journal is long; read the ConfigMap.
  idempotent:
    support: full
    description: A journal that says the same is not written again.
"""

EXAMPLES = r"""
---
- name: Record whose join begins
  cloudpods.ha.journal:
    kubeconfig: /root/.cloudpods-ha/master-1/.run-4242-1171711/kubeconfig
    lost: master-1
    state: "{{ ha_journal | combine({'joining': discovery_plan.joining}) }}"
"""

RETURN = r"""
journal: {returned: success, type: dict, description: "The journal as it is now, with its new C(version)."}
refusals:
  returned: when it was refused
  type: list
  elements: dict
  description: Why it was refused, each with its code, what was observed and the remedy.
"""

import typing as t

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.cloudpods.ha.plugins.module_utils._errors import HaError, Unsafe
from ansible_collections.cloudpods.ha.plugins.module_utils._k8s.client import KUBECONFIG_ARGUMENT, connect
from ansible_collections.cloudpods.ha.plugins.module_utils._k8s.journal import write


def main() -> t.NoReturn:
    """Entry point."""
    module = AnsibleModule(
        argument_spec={**KUBECONFIG_ARGUMENT, "lost": {"type": "str", "required": True}, "state": {"type": "dict", "required": True}}, supports_check_mode=True
    )
    try:
        api = connect(module.params["kubeconfig"], check_mode=module.check_mode)
        changed, journal = write(api, module.params["lost"], module.params["state"])
    except Unsafe as exc:
        module.fail_json(code=exc.code, **exc.result())
    except HaError as exc:
        module.fail_json(**exc.result())
    module.exit_json(changed=changed, journal=journal)


if __name__ == "__main__":
    main()
