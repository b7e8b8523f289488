# SPDX-License-Identifier: GPL-3.0-or-later
---
# A K3s cluster of three masters loses the one that holds the virtual address; the spare machine replaces it. The first run is killed while MinIO heals.
# `bed up` uses CLOUDPODS_HA_BED_K3S and CLOUDPODS_HA_BED_K3S_RELEASE. Without them it uses a stand-in for K3s and reports that.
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
verifier:
  name: ansible
scenario:
  test_sequence:
    - destroy
    - syntax
    - create
    - prepare
    - side_effect side_effect.yml
    - converge
    - idempotence
    - verify
    - side_effect return.yml
    - destroy
