# SPDX-License-Identifier: GPL-3.0-or-later
---
# An entry point of its own: a run that was cut off revokes the credentials without the rest of the join. They are known by the journal, or by the description
# of a token: a rehearsal that was killed wrote no journal.
- name: "revoke | Revoke the token and the uploaded certificates, and remove the join configuration"
  cloudpods.ha.phase:
    name: credentials
    connection: "{{ ha_connection }}"
    options:
      description: "{{ __join_description }}"
      recorded: "{{ __join_rehearsed | default((journal_result | default(ha_journal if ha_journal is defined else {}, true)).credentials | default({})) }}"
      file: "{{ __join_file }}"
  delegate_to: "{{ ha_plan.replacement.host }}"
  become: true
  ignore_unreachable: true
  register: __join_revoked
  when: ha_connection.provider == 'kubeadm'
