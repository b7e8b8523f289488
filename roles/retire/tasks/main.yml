# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Assert that the machine is in the inventory and not a survivor
  ansible.builtin.assert:
    that:
      - retire_host in groups['all']
      - retire_host not in retire_survivors
    fail_msg: >-
      {{ retire_host }} is {{ 'listed among the survivors' if retire_host in retire_survivors else 'not in the inventory' }}.
      Give the inventory name of the machine that came back.
    quiet: true

- name: Read the state of the survivors
  cloudpods.ha.control_plane_host_info:
    name: "{{ __retire_survivor }}"
    role: survivor
    node_ip: "{{ retire_addresses[__retire_survivor] | default('') }}"
    wait_seconds: 0
  delegate_to: "{{ __retire_survivor }}"
  become: true
  loop: "{{ retire_survivors }}"
  loop_control:
    loop_var: __retire_survivor
  ignore_unreachable: true
  failed_when: false
  register: __retire_survivors

- name: Assert that a survivor has a ready API server
  ansible.builtin.assert:
    that: __retire_source.error | length == 0
    fail_msg: "The cluster can't be read: {{ __retire_source.error }}."
    quiet: true

- name: Copy the given etcdctl to that survivor if none has one
  ansible.builtin.include_role:
    name: cloudpods.ha.discovery
    tasks_from: etcdctl
    apply:
      delegate_to: "{{ __retire_source.host }}"
  vars:
    discovery_etcdctl: "{{ retire_etcdctl }}"
    discovery_etcdctl_checksum: "{{ retire_etcdctl_checksum }}"
  when: not __retire_source.etcdctl and retire_etcdctl | length > 0

- name: Retire the machine, and remove the kubeconfig
  block:
    - name: Keep the kubeconfig of that survivor for this run
      cloudpods.ha.kubeconfig:
        directory: "{{ __retire_folder }}"
        host_src: "{{ __retire_source.kubeconfig }}"
        server: "{{ __retire_source.server }}"
      delegate_to: "{{ __retire_source.host }}"
      become: true
      register: __retire_kept
      no_log: true
      check_mode: false

    - name: Read the etcd members and the certificate authority on that survivor
      cloudpods.ha.phase:
        name: membership
        plan: {executor: "{{ __retire_source }}"}
        connection: "{{ __retire_connection }}"
      delegate_to: "{{ __retire_source.host }}"
      become: true
      register: __retire_membership

    - name: Take the machine out of use, if it is no longer part of the cluster
      cloudpods.ha.phase:
        name: retire
        plan: "{{ ha_plan | default({}) }}"
        connection: "{{ __retire_connection }}"
        options:
          host: "{{ retire_host }}"
          membership: "{{ __retire_membership }}"
          survivors: "{{ __retire_reports }}"
          take_over_lock: "{{ retire_take_over_lock }}"
          grace_seconds: "{{ retire_grace_seconds }}"
          settle_seconds: "{{ retire_settle_seconds }}"
          retries: "{{ retire_retries }}"
          delay: "{{ retire_delay }}"
      delegate_to: "{{ retire_host }}"
      become: true
      register: __retire_done

    - name: Let K3s of the survivors join at a lasting address from its next start on
      cloudpods.ha.k3s_server_url:
        former: "{{ __retire_server.former }}"
        url: "{{ __retire_server.url }}"
      loop: "{{ __retire_done.result.k3s_servers }}"
      loop_control:
        loop_var: __retire_server
        label: "{{ __retire_server.host }}"
      delegate_to: "{{ __retire_server.host }}"
      become: true

    - name: Publish the result
      ansible.builtin.set_fact:
        retire_result: "{{ __retire_done.result }}"
  always:
    # This covers the lock of a run that was killed after its last act. A replacement keeps its own.
    - name: Release the lock
      cloudpods.ha.cluster_lock:
        kubeconfig: "{{ __retire_kept.path }}"
        state: released
      changed_when: false
      when: ha_plan is not defined and __retire_done is defined

    - name: Remove the kubeconfig from the controller
      cloudpods.ha.kubeconfig:
        directory: "{{ __retire_folder }}"
        state: absent
