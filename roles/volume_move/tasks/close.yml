# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: "close | Remove the key for the volumes"
  cloudpods.ha.phase:
    name: volume_withdraw
    plan: "{{ ha_plan }}"
    options: {serves: "{{ __volume_move_host == ha_plan.leaving }}"}
  loop: "{{ [ha_plan.replacement.host, ha_plan.leaving] | select | list }}"
  loop_control:
    loop_var: __volume_move_host
  delegate_to: "{{ __volume_move_host }}"
  become: true
  ignore_unreachable: true
