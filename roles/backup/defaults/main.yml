# SPDX-License-Identifier: GPL-3.0-or-later
---
backup_timeout: 600
# For the entry point masters.
backup_keep: 7
backup_pki: false

# Used alone, the role takes these variables and derives its records from them.
backup_executor: ""
backup_executor_node: {}
backup_lost: ""
backup_kubeconfig: ""
backup_provider: kubeadm
backup_objects: []
backup_directory: "{{ lookup('ansible.builtin.env', 'HOME') }}/.cloudpods-ha/backups"
backup_previous: {}

ha_plan:
  executor:
    host: "{{ backup_executor or undef(hint='The role backup needs ha_plan, or backup_executor.') }}"
    name: "{{ backup_executor_node.name | default(undef(hint='The role backup needs ha_plan, or backup_executor_node.name.')) }}"
    ip: "{{ backup_executor_node.ip | default(undef(hint='The role backup needs ha_plan, or backup_executor_node.ip.')) }}"
  # The role takes the UID from the Node in the dump.
  lost: {name: "{{ backup_lost or undef(hint='The role backup needs ha_plan, or backup_lost.') }}"}
  backup: "{{ backup_objects }}"
ha_connection:
  kubeconfig: "{{ backup_kubeconfig or undef(hint='The role backup needs ha_connection, or backup_kubeconfig.') }}"
  provider: "{{ backup_provider }}"
  backups: "{{ backup_directory }}"
ha_journal:
  backup: "{{ {'lost': {'name': backup_lost}} | combine(backup_previous) if backup_previous else {} }}"
