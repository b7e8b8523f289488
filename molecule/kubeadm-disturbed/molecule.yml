# SPDX-License-Identifier: GPL-3.0-or-later
---
# A kubeadm cluster in which everything goes wrong while the lost master is replaced: runs are killed, the API server restarts, the leader of etcd and the VIP
# move, the replacement reboots while it joins, the disk of the controller is full, the lost machine comes back. In the end it is complete.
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
    prepare: ../kubeadm/prepare.yml
    converge: ../kubeadm/converge.yml
    verify: ../kubeadm/verify.yml
verifier:
  name: ansible
scenario:
  test_sequence:
    - destroy
    - create
    - prepare
    - side_effect side_effect.yml
    - side_effect returned.yml
    - converge
    - idempotence
    - verify
    - destroy
