# SPDX-License-Identifier: GPL-3.0-or-later
---
# A kubeadm cluster made by kind loses the node that initialised it; a spare node replaces it. Needs Docker, kind and network, see README.md.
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
        - --inventory=${MOLECULE_SCENARIO_DIRECTORY}/inventory/hosts.yml
verifier:
  name: ansible
scenario:
  test_sequence:
    - destroy
    - syntax
    - create
    - side_effect side_effect.yml
    - prepare
    - converge
    - idempotence
    - verify
    - destroy
