# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Create | Bring up the cluster and its workloads
  hosts: localhost
  connection: local
  gather_facts: false
  vars:
    bed: "{{ playbook_dir }}/../../tests/bed/bed"
  tasks:
    - name: Bring up the hosts, the cluster and the workloads
      ansible.builtin.command:
        argv: ["{{ bed }}", up, --workers, "1"]
      changed_when: true

    - name: Put objects into MinIO
      ansible.builtin.command:
        argv: ["{{ bed }}", objects, put]
      changed_when: true

    - name: Write the inventory
      ansible.builtin.command:
        argv: ["{{ bed }}", inventory, --lost, master-1, --survivors, master-1, master-2, master-3]
      changed_when: true

    - name: Create a checkout of the stand-in for ocboot
      ansible.builtin.command:
        argv: ["{{ bed | dirname }}/ocboot-recording-standin", lay, "{{ state }}/ocboot-recording-standin", kubeadm]
      changed_when: true
      vars:
        state: "{{ lookup('ansible.builtin.env', 'CLOUDPODS_HA_BED_STATE') | default('/var/lib/cloudpods-ha-bed', true) }}"
