#!/usr/bin/python
# Copyright (c) the cloudpods.ha authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

DOCUMENTATION = r"""
module: quorum_plan
short_description: Plan how etcd's quorum comes back from a survivor
description:
  - Judges what M(cloudpods.ha.quorum_info) said on each survivor, and which other masters answer. It runs on the controller and changes nothing.
version_added: 0.2.0
author: cloudpods.ha authors (!UNKNOWN)
options:
  survivors:
    description: The results of M(cloudpods.ha.quorum_info), from a loop over the survivors.
    type: list
    elements: dict
    required: true
  probes:
    description: The results of M(cloudpods.ha.port_probe) at RV(addresses), from each survivor and the controller.
    type: list
    elements: dict
    default: []
  fenced:
    description: Names of masters that certainly can't run any more.
    type: list
    elements: str
    default: []
  snapshot:
    description: A snapshot on the controller from which to restore. Empty restores the survivor's own data.
    type: path
    default: ""
  directory:
    description: Folder on the controller where the copy will be kept.
    type: path
    required: true
extends_documentation_fragment:
  - cloudpods.ha._attributes
  - cloudpods.ha._attributes.info_module
"""

EXAMPLES = r"""
---
- name: Plan the restoration
  cloudpods.ha.quorum_plan:
    survivors: "{{ read.results }}"
    probes: "{{ probed.results }}"
    directory: ~/.cloudpods-ha
"""

RETURN = r"""
complete:
  description: Whether the quorum was restored and the controller has the report of that.
  type: bool
  returned: success
addresses:
  description: The addresses at which nothing may answer.
  type: list
  elements: str
  returned: success
after:
  description: What is left to do when the plan has been carried out, for people.
  type: list
  elements: str
  returned: success
plan:
  description: The plan, in the shape that docs/contracts.md gives under C(Plan). C(journal) is the record for the journal on the survivor.
  type: dict
  returned: success
"""
