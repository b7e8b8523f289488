# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Write the journal of {{ ha_plan.lost.name }}
  cloudpods.ha.phase:
    name: journal
    connection: {kubeconfig: "{{ ha_connection.kubeconfig }}"}
    options:
      lost: "{{ ha_plan.lost.name }}"
      state: "{{ journal_result | default(ha_journal, true) | combine(journal_entry, recursive=true) }}"
  register: __journal_written

- name: Publish the journal
  ansible.builtin.set_fact:
    journal_result: "{{ __journal_written.journal }}"
