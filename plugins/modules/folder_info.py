#!/usr/bin/python
# Copyright (c) the cloudpods.ha authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

DOCUMENTATION = r"""
module: folder_info
short_description: Measure folders and the room on their disks
description:
  - Reports how much room folders take on this host, and how much their disks have left.
version_added: 0.1.0
author: cloudpods.ha authors (!UNKNOWN)
extends_documentation_fragment:
  - cloudpods.ha._attributes
  - cloudpods.ha._attributes.info_module
options:
  paths:
    description: The folders. One that does not exist is empty, and its disk is that of the nearest folder above it.
    type: list
    elements: path
    required: true
"""

EXAMPLES = r"""
---
- name: Measure the local volumes
  cloudpods.ha.folder_info:
    paths: [/opt/local-path-provisioner]
"""

RETURN = r"""
folders:
  description:
    - The folders in their order. C(size) are the bytes that their files take, each file and hole once, C(entries) how many names are in the folder itself.
    - C(free) are the bytes that its disk has left, C(device) is the number of that disk.
  type: list
  elements: dict
  returned: success
  sample: [{path: /opt/local-path-provisioner, size: 4096, entries: 1, free: 107374182400, device: 64769}]
"""

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.cloudpods.ha.plugins.module_utils._host.folders import measure


def main() -> None:
    """Entry point."""
    module = AnsibleModule(argument_spec={"paths": {"type": "list", "elements": "path", "required": True}}, supports_check_mode=True)
    module.exit_json(changed=False, folders=[measure(path) for path in module.params["paths"]])


if __name__ == "__main__":
    main()
