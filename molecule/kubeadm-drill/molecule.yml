# SPDX-License-Identifier: GPL-3.0-or-later
---
# All masters live. The weekly job of docs/day-before.md runs, the drill names faults that are put there, and its snapshot brings back a cluster whose last
# master has lost its data.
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
    create: ../kubeadm-quorum/create.yml
    destroy: ../kubeadm/destroy.yml
verifier:
  name: ansible
scenario:
  test_sequence:
    - destroy
    - syntax
    - create
    - converge
    - side_effect side_effect.yml
    - side_effect restore.yml
    - destroy
