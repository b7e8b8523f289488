# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Assert that the plan and a proven backup permit this phase
  ansible.builtin.assert:
    that: __etcd_cleanup_permit.ok
    fail_msg: "{{ __etcd_cleanup_permit.reason }}"
    quiet: true
  vars:
    __etcd_cleanup_permit: "{{ ha_plan | cloudpods.ha.permit('etcd_cleanup', ha_backup) }}"

# K3s ends with its member, would be restarted, and might join again.
- name: Stop K3s on the machine that leaves, if etcd can do without it
  when: ha_plan.leaving | default('') | length > 0 and ha_connection.provider == 'k3s' and ha_plan.member_id | length > 0
  become: true
  block:
    - name: Move etcd's leadership away from {{ ha_plan.lost.name }}
      cloudpods.ha.etcd_member:
        state: follower
        living: true
        provider: k3s
        node_name: "{{ ha_plan.executor.name }}"
        node_ip: "{{ ha_plan.executor.ip }}"
        id: "{{ ha_plan.member_id }}"
        name: "{{ ha_plan.member_name }}"
        peer_urls: "{{ ha_plan.member_urls }}"
      delegate_to: "{{ ha_plan.executor.host }}"

    - name: Stop K3s on the machine that leaves
      ansible.builtin.systemd_service:
        name: k3s
        state: stopped
      delegate_to: "{{ ha_plan.leaving | default('', true) or ha_plan.executor.host }}"

- name: Remove the etcd member of {{ ha_plan.lost.name }}
  cloudpods.ha.phase:
    name: etcd_cleanup
    plan: "{{ ha_plan }}"
    connection: "{{ ha_connection }}"
    backup: "{{ ha_backup }}"
    options:
      ports: "{{ etcd_cleanup_probe_ports }}"
      leave_timeout: "{{ etcd_cleanup_leave_timeout }}"
      timeout: "{{ etcd_cleanup_retries | int * etcd_cleanup_delay | int }}"
      delay: "{{ etcd_cleanup_delay }}"
  delegate_to: "{{ ha_plan.executor.host }}"
  become: true
  register: __etcd_cleanup_done

- name: Publish the result
  ansible.builtin.set_fact:
    etcd_cleanup_result: "{{ __etcd_cleanup_done.result }}"
