# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: "carry_out | Restore the quorum, or put back what was there"
  block:
    - name: "carry_out | Hold the lock on each survivor"
      cloudpods.ha.quorum_lock:
        take_over: "{{ restore_quorum_take_over_lock }}"
      delegate_to: "{{ __restore_quorum_host }}"
      become: true
      loop: "{{ __restore_quorum_hosts }}"
      loop_control:
        loop_var: __restore_quorum_host
      register: __restore_quorum_locks
      ignore_unreachable: true

    - name: "carry_out | Assert that each survivor is locked"
      ansible.builtin.assert:
        that: __restore_quorum_locks.results | selectattr('unreachable', 'defined') | selectattr('unreachable') | length == 0
        fail_msg: "A survivor can't be reached any more. Nothing was changed."
        quiet: true

    - name: "carry_out | Carry out each act"
      ansible.builtin.include_tasks: act.yml
      loop: "{{ __restore_quorum_plan.steps }}"
      loop_control:
        loop_var: __restore_quorum_step
        label: "{{ __restore_quorum_step.act }}"
  rescue:
    - name: "carry_out | Record the reason"
      ansible.builtin.set_fact:
        __restore_quorum_failure: "{{ ansible_failed_result | cloudpods.ha.failure(ansible_failed_task.name) }}"

    - name: "carry_out | Put back what was there"
      ansible.builtin.include_tasks: put_back.yml
      when: __restore_quorum_acted is defined
  always:
    - name: "carry_out | Release the lock"
      cloudpods.ha.quorum_lock:
        state: released
      delegate_to: "{{ __restore_quorum_host }}"
      become: true
      loop: "{{ __restore_quorum_hosts }}"
      loop_control:
        loop_var: __restore_quorum_host
      changed_when: false
      ignore_unreachable: true
      failed_when: false

- name: "carry_out | Write the report"
  cloudpods.ha.private_files:
    folders: ["{{ __restore_quorum_folder }}"]
    files:
      - {name: report.txt, text: "{{ (__restore_quorum_plan.text + [''] + __restore_quorum_end) | join('\n') }}\n"}
      # Last: the next run takes a finished journal as the sign that nothing is left to do.
      - name: journal.json
        data: "{{ (__restore_quorum_done | default({} if __restore_quorum_failure is defined else __restore_quorum_plan)).journal | default({}) }}"
  vars: &end
    __restore_quorum_end: >-
      {{ [__restore_quorum_failure] if __restore_quorum_failure is defined else
         __restore_quorum_planned.after if __restore_quorum_plan.steps else [] }}

- name: "carry_out | Assert that the quorum was restored"
  ansible.builtin.assert:
    that: __restore_quorum_failure is not defined
    fail_msg: "{{ __restore_quorum_failure | default('') }}"
    quiet: true

- name: "carry_out | Show what is left to do"
  cloudpods.ha.show_text:
    lines: "{{ __restore_quorum_end }}"
  vars: *end
