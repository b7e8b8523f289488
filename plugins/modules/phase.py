#!/usr/bin/python
# Copyright (c) the cloudpods.ha authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

DOCUMENTATION = r"""
module: phase
short_description: Carry out a phase of a replacement
description:
  - The work of the roles that ask the API, etcd and MinIO, which document its options and results. It runs on the controller, asks the task's host by
    modules, and shows its progress.
  - A phase that acts does nothing unless the plan and a proven backup permit it.
version_added: 0.2.0
author: cloudpods.ha authors (!UNKNOWN)
options:
  name:
    description: The phase, or a part of one.
    type: str
    choices:
      - etcdctl
      - cluster
      - minios
      - backup
      - insurance
      - etcd_cleanup
      - node_removal
      - membership
      - retire
      - promote
      - carrier
      - answer
      - admission
      - join_wait
      - reset
      - by_hand
      - kubeadm
      - fetch
      - k3s
      - ocboot_configuration
      - parity
      - keepalived
      - stateful_recovery
      - uncordon
      - verify
      - report
      - drill_report
      - volume_move
      - volume_room
      - volume_key
      - volume_grant
      - volume_reach
      - volume_withdraw
      - restoration_act
      - journal
      - credentials
    required: true
  plan: {description: The plan., type: dict, default: {}}
  connection: {description: How the cluster is reached., type: dict, default: {}}
  backup: {description: The backup that role backup proved., type: dict, default: {}}
  options: {description: "The options of the role that calls it, without its name.", type: dict}
attributes:
  check_mode: {support: full, description: "Everything is checked, and nothing is changed."}
  diff_mode: {support: none, description: "Acts are shown as they are done."}
  idempotent: {support: full, description: What is done already is no change.}
"""

EXAMPLES = r"""
---
- name: Uncordon the nodes that a killed run left cordoned
  cloudpods.ha.phase:
    name: uncordon
    plan: {lost: {name: master-1}}
    connection: {kubeconfig: /root/.kube/config}
"""

RETURN = r"""
result: {description: "What the role publishes as C(<role>_result).", type: dict, returned: by most phases}
waits: {description: "What was waited for, and for how many seconds.", type: list, elements: dict, returned: by phases that wait}
refusals: {description: Why it was refused., type: list, elements: dict, returned: when it was refused}
"""

# The work is done by the action plugin of this name; this file is its documentation.
