# SPDX-License-Identifier: GPL-3.0-or-later
---
# The three masters of a kubeadm cluster, which all live, are replaced one after the other, while a client writes and reads once a second.
prerun: false
dependency:
  name: galaxy
  enabled: false
driver:
  name: default
ansible:
  cfg:
    defaults:
      inject_facts_as_vars: false
      internal_poll_interval: 0.01
  executor:
    args:
      ansible_playbook:
        - --inventory=${CLOUDPODS_HA_BED_STATE:-/var/lib/cloudpods-ha-bed}/inventory.yml
  playbooks:
    destroy: ../kubeadm/destroy.yml
verifier:
  name: ansible
scenario:
  test_sequence:
    - destroy
    - syntax
    - create
    - converge
    - destroy
