# SPDX-License-Identifier: GPL-3.0-or-later
---
# A kubeadm cluster loses its three first masters, one after the other: the spare machine replaces the first, the second is reinstalled and replaces itself,
# and the third is replaced by a machine with the name and address of the first.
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
    create: ../kubeadm/create.yml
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
