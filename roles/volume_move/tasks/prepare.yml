# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: "prepare | Measure the volumes on {{ ha_plan.leaving }}"
  cloudpods.ha.folder_info:
    paths: "{{ __volume_move_open | map(attribute='path') | list }}"
  delegate_to: "{{ ha_plan.leaving }}"
  become: true
  register: __volume_move_there

- name: "prepare | Check the room on {{ ha_plan.replacement.host }}"
  cloudpods.ha.phase:
    name: volume_room
    plan: "{{ ha_plan }}"
    options: {folders: "{{ __volume_move_there.folders }}"}
  delegate_to: "{{ ha_plan.replacement.host }}"
  become: true

- name: "prepare | Try the copy's connection, and take it away again"
  when: not ansible_check_mode
  block:
    - name: "prepare | Let the replacement connect"
      ansible.builtin.include_tasks: open.yml
  always:
    - name: "prepare | Take the key away"
      ansible.builtin.include_tasks: close.yml
