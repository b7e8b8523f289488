# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Assert that the plan and a proven backup permit this phase
  ansible.builtin.assert:
    that: __join_permit.ok
    fail_msg: "{{ __join_permit.reason }}"
    quiet: true
  vars:
    __join_permit: "{{ ha_plan | cloudpods.ha.permit('join', ha_backup) }}"

# Moving the VIP breaks kubelets' connections to it.
- name: Wait until the survivors are Ready and the lost node is removed
  cloudpods.ha.phase:
    name: join_wait
    plan: "{{ ha_plan }}"
    connection: "{{ ha_connection }}"
    options:
      until: [survivors, removed, lost_pods]
      timeout: "{{ __join_limit }}"
      delay: "{{ join_delay }}"
  delegate_to: "{{ ha_plan.executor.host }}"
  become: true
  register: __join_before

- name: Revoke the credentials of an interrupted join
  ansible.builtin.include_tasks: revoke.yml

# From here on, the collection owns what is on the replacement. Whatever Secret is there later and is not in this list was made for the join.
- name: Record the joining host in the journal
  ansible.builtin.include_role:
    name: cloudpods.ha.journal
  vars:
    journal_entry:
      joining: "{{ ha_plan.joining }}"
      credentials:
        before: "{{ __join_revoked.all | default([]) }}"
        made: []

- name: Reset an interrupted join
  ansible.builtin.include_tasks: reset.yml
  when:
    - ha_plan.reset or ha_plan.stale_member_id | length > 0
    - __join_method != 'manual'

# The replacement has the lost node's name: kubelet would look for the lost volumes here and create empty folders for them.
- name: Block the folder of each lost volume with a notice
  cloudpods.ha.lost_volume_block:
    volumes: "{{ ha_plan.blocked }}"
  delegate_to: "{{ ha_plan.replacement.host }}"
  become: true
  when: ha_plan.blocked | length > 0 and not ha_plan.joined

- name: Join the cluster, and revoke the credentials afterwards
  when: not ha_plan.joined
  block:
    - name: Join the cluster
      ansible.builtin.include_tasks: "{{ __join_method }}/join.yml"
  always:
    - name: Revoke the credentials
      ansible.builtin.include_tasks: revoke.yml

# Some K3s releases never report EtcdIsVoter, so etcd's member list decides (hazard K6).
- name: Wait until the Node is Ready and its etcd member votes
  cloudpods.ha.phase:
    name: join_wait
    plan: "{{ ha_plan }}"
    connection: "{{ ha_connection }}"
    options:
      until: "{{ ['node', 'voter'] + (['voter_condition'] if ha_connection.provider == 'k3s' else []) }}"
      timeout: "{{ __join_limit }}"
      delay: "{{ join_delay }}"
      condition_timeout: "{{ join_condition_retries | int * join_delay | int }}"
  delegate_to: "{{ ha_plan.executor.host }}"
  become: true
  register: __join_after

- name: Wait until the API server of the replacement is ready, and match its Node to the survivors'
  cloudpods.ha.phase:
    name: parity
    plan: "{{ ha_plan }}"
    connection: "{{ ha_connection }}"
    options:
      timeout: "{{ __join_limit }}"
      delay: "{{ join_delay }}"
  delegate_to: "{{ ha_plan.replacement.host }}"
  become: true
  register: __join_parity

# Last, so that the VIP can't move to a host whose API server does not answer yet.
- name: Make the replacement's keepalived manifest from a survivor's
  cloudpods.ha.phase:
    name: keepalived
    plan: "{{ ha_plan }}"
    connection: "{{ ha_connection }}"
    options: {interface: "{{ __join_parity.host.interfaces[ha_plan.replacement.ip] }}"}
  delegate_to: "{{ ha_plan.executor.host }}"
  become: true
  register: __join_keepalived
  no_log: true
  when: ha_connection.vip | length > 0

- name: Make the replacement a keepalived BACKUP
  cloudpods.ha.host_files:
    files: "{{ __join_keepalived.files }}"
  delegate_to: "{{ ha_plan.replacement.host }}"
  become: true
  no_log: true
  when: ha_connection.vip | length > 0

- name: Publish the result
  ansible.builtin.set_fact:
    join_result:
      node: "{{ ha_plan.replacement.name }}"
      members: "{{ __join_after.lines }}"
      waits: "{{ __join_before.waits + (__join_by_hand | default({})).waits | default([]) + __join_after.waits + __join_parity.waits }}"
      labels: "{{ __join_parity.labels }}"

# Last, so that a join that is cut short is continued through the survivor.
- name: Let K3s join at a lasting address from its next start on
  cloudpods.ha.k3s_server_url:
    former: "{{ __join_server.former }}"
    url: "{{ __join_server.url }}"
  loop: "{{ ha_plan.k3s_servers | default([]) }}"
  loop_control:
    loop_var: __join_server
    label: "{{ __join_server.host }}"
  delegate_to: "{{ __join_server.host }}"
  become: true
