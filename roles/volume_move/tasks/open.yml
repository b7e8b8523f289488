# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: "open | Make a key for this run on {{ ha_plan.replacement.host }}"
  cloudpods.ha.phase:
    name: volume_key
    plan: "{{ ha_plan }}"
  delegate_to: "{{ ha_plan.replacement.host }}"
  become: true
  register: __volume_move_key

- name: "open | Let the key read the volumes of {{ ha_plan.leaving }}"
  cloudpods.ha.phase:
    name: volume_grant
    plan: "{{ ha_plan }}"
    options:
      public_key: "{{ __volume_move_key.public_key }}"
      port: "{{ hostvars[ha_plan.leaving].ansible_port | default(22, true) }}"
  delegate_to: "{{ ha_plan.leaving }}"
  become: true
  register: __volume_move_granted

- name: "open | Connect from the replacement to {{ ha_plan.leaving }}"
  cloudpods.ha.phase:
    name: volume_reach
    plan: "{{ ha_plan }}"
    options:
      source: "{{ __volume_move_granted.source }}"
      known_hosts: "{{ __volume_move_granted.known_hosts }}"
  delegate_to: "{{ ha_plan.replacement.host }}"
  become: true
