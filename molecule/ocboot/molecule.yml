# SPDX-License-Identifier: GPL-3.0-or-later
---
# A kubeadm cluster loses a master. A stand-in for ocboot joins the spare machine; then another master is lost, and its replacement is joined by hand.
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
        - --extra-vars=@${MOLECULE_SCENARIO_DIRECTORY}/vars/main.yml
verifier:
  name: ansible
scenario:
  test_sequence:
    - destroy
    - syntax
    - create
    - prepare
    - side_effect side_effect.yml
    - side_effect failing.yml
    - converge
    - idempotence
    - verify
    - side_effect manual.yml
    - destroy
