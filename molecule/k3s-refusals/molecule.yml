# SPDX-License-Identifier: GPL-3.0-or-later
---
# A K3s cluster in which every replacement is refused, first with all masters alive, then with one lost: nothing may be changed.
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
    create: ../k3s/create.yml
    destroy: ../k3s/destroy.yml
    prepare: ../k3s/prepare.yml
verifier:
  name: ansible
scenario:
  test_sequence:
    - destroy
    - create
    - side_effect side_effect.yml
    - prepare
    - side_effect refuse_held.yml
    - destroy
