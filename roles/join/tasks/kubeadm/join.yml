# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: "kubeadm | join | Create credentials"
  ansible.builtin.include_tasks: credentials.yml

- name: "kubeadm | join | Read which Secrets were made"
  cloudpods.ha.phase:
    name: credentials
    connection: "{{ ha_connection }}"
    options:
      description: "{{ __join_description }}"
      recorded: "{{ journal_result.credentials }}"
  register: __join_made

- name: "kubeadm | join | Record in the journal which Secrets were made"
  ansible.builtin.include_role:
    name: cloudpods.ha.journal
  vars:
    journal_entry:
      credentials:
        made: "{{ __join_made.made }}"

- name: "kubeadm | join | Read the files that kubeadm-config names on the survivor"
  cloudpods.ha.named_files_info:
    paths: "{{ ha_plan.files }}"
  delegate_to: "{{ ha_plan.executor.host }}"
  become: true
  register: __join_named
  no_log: true
  when: ha_plan.files | length > 0

# The phase writes kubeadm's configuration, and the named files that the replacement lacks.
- name: "kubeadm | join | Run kubeadm join on the replacement"
  cloudpods.ha.phase:
    name: kubeadm
    plan: "{{ ha_plan }}"
    connection: "{{ ha_connection }}"
    options: "{{ __join_kubeadm | combine({'files': __join_named.files | default([])}) }}"
  delegate_to: "{{ ha_plan.replacement.host }}"
  become: true
