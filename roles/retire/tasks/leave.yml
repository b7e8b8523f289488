# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: "leave | Assert that the plan and a proven backup permit this phase"
  ansible.builtin.assert:
    that: __retire_permit.ok
    fail_msg: "{{ __retire_permit.reason }}"
    quiet: true
  vars:
    __retire_permit: "{{ ha_plan | cloudpods.ha.permit('retire', ha_backup) }}"

# A run that was killed after the last volume had moved has left its key.
- name: "leave | Take away what let the replacement copy volumes"
  ansible.builtin.include_role:
    name: cloudpods.ha.volume_move
    tasks_from: close
    apply:
      tags: [always]

- name: "leave | Take the machine out of use"
  ansible.builtin.include_tasks: main.yml
  vars:
    retire_host: "{{ ha_plan.leaving }}"
    retire_survivors: "{{ ha_connection.survivors + ha_connection.replacements }}"
    retire_addresses: "{{ ha_settings.addresses }}"
    retire_directory: "{{ ha_settings.directory }}"
    retire_provider: "{{ ha_connection.provider }}"
