# SPDX-License-Identifier: GPL-3.0-or-later
---
# Runs before the first change: an obstacle to the join must be known before the lost node is removed.
- name: "prepare | Ask the API server whether the replacement may take the lost node's place"
  cloudpods.ha.phase:
    name: admission
    plan: "{{ ha_plan }}"
    connection: "{{ ha_connection }}"
  register: __join_admission

- name: "prepare | Compose the setup of K3s from the survivors'"
  ansible.builtin.include_tasks: k3s/prepare.yml
  when: not ha_plan.joined and __join_method == 'k3s'

- name: "prepare | Read the files that the configuration names on the survivor"
  cloudpods.ha.named_files_info:
    paths: "{{ __join_k3s.referenced if ha_connection.provider == 'k3s' else ha_plan.files }}"
  delegate_to: "{{ ha_plan.executor.host }}"
  become: true
  register: __join_named
  no_log: true
  when: not ha_plan.joined and __join_method == ha_connection.provider

- name: "prepare | Check that nothing on the replacement would prevent the join"
  cloudpods.ha.joining_host_info:
    name: "{{ ha_plan.replacement.host }}"
    provider: "{{ ha_connection.provider }}"
    # What an interrupted join of this machine left is known, and what an operator prepared by hand is no leftover.
    clean: "{{ (ha_journal if ha_journal is defined else {}).joining | default({}) != ha_plan.joining and __join_method != 'manual' }}"
    installed: "{{ __join_method == ha_connection.provider }}"
    survivors: "{{ __join_addresses }}"
    ports: "{{ join_peer_ports if join_peer_ports | length > 0 else ha_connection.peer_ports }}"
    timeout: "{{ join_peer_timeout }}"
    endpoint: "{{ ha_connection.endpoint | default('') }}"
    volumes: "{{ ha_plan.blocked }}"
    paths: "{{ __join_named.others | default([]) }}"
    settings: "{{ __join_k3s.settings if __join_method == 'k3s' else {} }}"
    environment: "{{ __join_k3s.proxies if __join_method == 'k3s' else {} }}"
    protects_kernel: "{{ __join_k3s.protects_kernel if __join_method == 'k3s' else __join_admission.protects_kernel }}"
    # The join itself deletes that of the lost machine whose name is taken over.
    node_secret: "{{ __join_admission.node_secret if (ha_plan.node_password or {}) | length == 0 else '' }}"
  delegate_to: "{{ ha_plan.replacement.host }}"
  become: true
  register: __join_host
  when: not ha_plan.joined

- name: "prepare | Run the checks of kubeadm or ocboot"
  ansible.builtin.include_tasks: "{{ __join_method }}/prepare.yml"
  when: not ha_plan.joined and __join_method in ['kubeadm', 'ocboot']

- name: "prepare | Check that the volumes of the machine that leaves can move"
  ansible.builtin.include_role:
    name: cloudpods.ha.volume_move
    tasks_from: prepare
    apply:
      tags: [always]
  when: ha_plan.leaving | default('') | length > 0 and ha_plan.moves | rejectattr('copied') | length > 0
