# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Assert that the plan and a proven backup permit this phase
  ansible.builtin.assert:
    that: __volume_move_permit.ok
    fail_msg: "{{ __volume_move_permit.reason }}"
    quiet: true
  vars:
    __volume_move_permit: "{{ ha_plan | cloudpods.ha.permit('volume_move', ha_backup) }}"

- name: Move the volumes, and leave no key behind
  when: not ansible_check_mode
  block:
    - name: Let the replacement copy the volumes
      ansible.builtin.include_tasks: open.yml
      when: __volume_move_open | length > 0

    - name: Move the volumes, one pod after the other
      cloudpods.ha.phase:
        name: volume_move
        plan: "{{ ha_plan }}"
        connection: "{{ ha_connection }}"
        backup: "{{ ha_backup }}"
        options:
          # Without a copy to make there is no connection, and may be no other machine.
          source: "{{ __volume_move_granted.source if __volume_move_open | length > 0 else {} }}"
          timeout: "{{ volume_move_timeout }}"
          heal_timeout: "{{ volume_move_heal_timeout }}"
      delegate_to: "{{ ha_plan.replacement.host }}"
      become: true
      register: __volume_move_done
  always:
    - name: Take the key away
      ansible.builtin.include_tasks: close.yml

- name: Publish the result
  ansible.builtin.set_fact:
    volume_move_result: "{{ __volume_move_done.result | default({}) }}"
