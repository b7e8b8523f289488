# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: recover | Recover the claims round by round
  cloudpods.ha.phase:
    name: stateful_recovery
    plan: "{{ ha_plan }}"
    connection: "{{ ha_connection }}"
    backup: "{{ ha_backup }}"
    options:
      progress: "{{ __stateful_recovery_progress }}"
      timeout: "{{ stateful_recovery_timeout }}"
      delay: "{{ stateful_recovery_delay }}"
      gate_timeout: "{{ stateful_recovery_gate_timeout }}"
      heal_timeout: "{{ stateful_recovery_heal_timeout }}"
      heal_delay: "{{ stateful_recovery_heal_delay }}"
      heal_stall: "{{ stateful_recovery_heal_stall }}"
      stale_peer_timeout: "{{ stateful_recovery_stale_peer_timeout }}"
      settle: "{{ stateful_recovery_settle }}"
      false_412_timeout: "{{ stateful_recovery_false_412_timeout }}"
      readback_objects: "{{ stateful_recovery_readback_objects }}"
      readback_bytes: "{{ stateful_recovery_readback_bytes }}"
      scan_objects: "{{ stateful_recovery_scan_objects }}"
      scan_timeout: "{{ stateful_recovery_scan_timeout }}"
      leftovers_timeout: "{{ stateful_recovery_leftovers_timeout }}"
  register: __stateful_recovery_run

- name: recover | Publish the result
  ansible.builtin.set_fact:
    stateful_recovery_result: "{{ __stateful_recovery_run.result }}"
  when: __stateful_recovery_run.result | length > 0

# In the order of its claim, while the other nodes are cordoned.
- name: recover | Run the operator's tasks
  ansible.builtin.include_tasks: "{{ __stateful_recovery_run.hook.tasks }}"
  vars:
    stateful_recovery_claim: "{{ __stateful_recovery_run.hook }}"
    stateful_recovery_kubeconfig: "{{ ha_connection.kubeconfig }}"
    stateful_recovery_lost: "{{ ha_plan.lost }}"
    stateful_recovery_replacement: "{{ ha_plan.replacement.name }}"
  when: __stateful_recovery_run.hook | length > 0

- name: recover | Go on with the claims
  ansible.builtin.include_tasks: recover.yml
  vars:
    __stateful_recovery_progress: "{{ __stateful_recovery_run.progress }}"
  when: __stateful_recovery_run.hook | length > 0
