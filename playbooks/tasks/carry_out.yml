# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: "carry_out | Write the report of a refusal"
  ansible.builtin.include_role:
    name: cloudpods.ha.report
    apply:
      tags: [always]
  vars:
    # The plan was shown already.
    report_show: false
  when: ha_plan.state == 'refused' and __replace_master_choice.refusal | length > 0

- name: "carry_out | Assert that the plan is not refused"
  ansible.builtin.assert:
    that: __replace_master_choice.refusal | length == 0
    fail_msg: "{{ __replace_master_choice.refusal }}"
    quiet: true

- name: "carry_out | Obtain consent to the plan"
  cloudpods.ha.consent:
    plan: "{{ discovery_plan }}"
    directory: "{{ ha_connection.directory }}"
    acting: "{{ __replace_master_choice.phases | selectattr('acts') | length > 0 }}"
    wanted: "{{ ha_settings.plan }}"
    confirm: "{{ ha_settings.confirm is not false }}"
    unattended: "{{ ha_settings.confirm is none }}"
  register: replace_master_consent

- name: "carry_out | Carry out each phase, or report where the run stopped"
  block:
    - name: "carry_out | Carry out each requested phase of the plan"
      ansible.builtin.include_tasks:
        file: phase.yml
        apply:
          tags: [always]
      loop: "{{ __replace_master_choice.phases }}"
      loop_control:
        loop_var: replace_master_phase
        label: "{{ replace_master_phase.name }}"

    - name: "carry_out | Record that no phase is open"
      ansible.builtin.set_fact:
        __replace_master_phase_open: ""
  rescue:
    - name: "carry_out | Record the reason"
      ansible.builtin.set_fact:
        __replace_master_failure: "{{ ansible_failed_result | cloudpods.ha.failure(ansible_failed_task.name) }}"
        __replace_master_refusals: "{{ ansible_failed_result | cloudpods.ha.refusals }}"
        __replace_master_phase_open: ""

    - name: "carry_out | Write the report, and fail with the reason"
      block:
        # Another run's report is in the same folder.
        - name: "carry_out | Write the report"
          ansible.builtin.include_role:
            name: cloudpods.ha.report
            apply:
              tags: [always]
          when: __replace_master_lock is not defined or __replace_master_lock is not failed
          vars:
            report_failure: "{{ __replace_master_failure }}"
            report_refusals: "{{ __replace_master_refusals }}"
      always:
        # The reason is shown even if the report can't be written, as on a full disk.
        - name: "carry_out | Fail with the reason"
          ansible.builtin.fail:
            msg: "{{ __replace_master_failure }}"
