# SPDX-License-Identifier: GPL-3.0-or-later
---
# localhost is out of the run if a phase began and did not end: a host became unreachable.
- name: "clean_up | Take over what localhost knows"
  ansible.builtin.set_fact:
    discovery_plan: "{{ __localhost.discovery_plan }}"
    discovery_connection: "{{ __localhost.discovery_connection }}"
    discovery_cluster: "{{ __localhost.discovery_cluster }}"
    journal_result: "{{ __localhost.journal_result | default({}) }}"
    replace_master_consent: "{{ __localhost.replace_master_consent | default({}) }}"
    backup_result: "{{ __localhost.backup_result | default(omit) }}"
    __replace_master_cut: "{{ __localhost.__replace_master_phase_open | default('') }}"
  vars:
    __localhost: "{{ hostvars['localhost'] }}"

- name: "clean_up | Release lock and kubeconfig, whatever happens"
  block:
    - name: "clean_up | Report the host that became unreachable"
      ansible.builtin.include_tasks: cut.yml
      when: __replace_master_cut | length > 0
  always:
    # This covers the lock of a run that was killed after its last act: a plan with nothing to do never asks for the lock.
    - name: "clean_up | Release the lock"
      cloudpods.ha.cluster_lock:
        kubeconfig: "{{ ha_connection.kubeconfig }}"
        state: released
      changed_when: false
      when: hostvars['localhost'].__replace_master_lock is defined or ha_plan.state == 'nothing_to_do'

    - name: "clean_up | Remove this run's kubeconfig"
      cloudpods.ha.kubeconfig:
        directory: "{{ ha_connection.directory }}"
        state: absent
