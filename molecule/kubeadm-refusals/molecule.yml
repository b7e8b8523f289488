# SPDX-License-Identifier: GPL-3.0-or-later
---
# A kubeadm cluster in which every replacement is refused, first with all masters alive, then with one lost: nothing may be changed.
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
verifier:
  name: ansible
scenario:
  test_sequence:
    - destroy
    - create
    - side_effect side_effect.yml
    - prepare
    - side_effect damage.yml
    - side_effect refuse_claims.yml
    - side_effect refuse_quorum.yml
    # Last: a MinIO of 2021 that was restarted below its write quorum does not come up.
    - side_effect refuse_second.yml
    - destroy
