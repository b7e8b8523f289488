# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check the settings
  cloudpods.ha.settings:
    # Only a read-only playbook may omit the lost node.
    every_master: "{{ __replace_master_looks | default(false) }}"
  register: __replace_master_checked

- name: Read the settings that may hold secrets
  cloudpods.ha.settings:
    hidden: true
  register: __replace_master_hidden
  no_log: true

- name: Publish the checked settings
  ansible.builtin.set_fact:
    replace_master_settings: "{{ __replace_master_checked.settings | combine(__replace_master_hidden.settings) }}"
  no_log: true

# These variables override what group_vars give to the hosts of the cluster.
- name: Add the controller as the host that cleans up
  ansible.builtin.add_host:
    name: cloudpods_ha_cleanup
    ansible_connection: local
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
  changed_when: false

# The next plays use these groups, whatever the names in the inventory.
- name: Add survivors and replacement to fixed groups
  ansible.builtin.add_host:
    name: "{{ __replace_master_host }}"
    groups: "{{ ['cloudpods_ha_survivors'] if __replace_master_host in groups[replace_master_settings.survivors] else ['cloudpods_ha_replacement'] }}"
  loop: "{{ groups[replace_master_settings.survivors] + groups[replace_master_settings.replacement] | default([]) }}"
  loop_control:
    loop_var: __replace_master_host
  changed_when: false
