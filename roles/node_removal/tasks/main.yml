# SPDX-License-Identifier: GPL-3.0-or-later
---
# A refused plan names no host, so the role checks before it delegates.
- name: Assert that the plan and a proven backup permit this phase
  ansible.builtin.assert:
    that: __node_removal_permit.ok
    fail_msg: "{{ __node_removal_permit.reason }}"
    quiet: true
  vars:
    __node_removal_permit: "{{ ha_plan | cloudpods.ha.permit('node_removal', ha_backup) }}"

- name: "{{ ('Remove the pods of ' if ha_plan.leaving | default('') else 'Remove the Node ') ~ ha_plan.lost.name }}"
  cloudpods.ha.phase:
    name: node_removal
    plan: "{{ ha_plan }}"
    connection: "{{ ha_connection }}"
    backup: "{{ ha_backup }}"
    options:
      ports: "{{ node_removal_probe_ports }}"
      drain_grace_period: "{{ node_removal_drain_grace_period }}"
      disable_eviction: "{{ node_removal_drain_disable_eviction }}"
      notice_timeout: "{{ node_removal_notice_timeout }}"
      timeout: "{{ node_removal_timeout }}"
      delay: "{{ node_removal_delay }}"
  # The phase probes the lost machine and reads etcd from this survivor.
  delegate_to: "{{ ha_plan.executor.host }}"
  become: true
  register: __node_removal_done

- name: Publish the result
  ansible.builtin.set_fact:
    node_removal_result: "{{ __node_removal_done.result }}"
