# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Assert that the inventory names the masters that live
  ansible.builtin.assert:
    that: groups[restore_quorum_survivors] is defined
    fail_msg: "The inventory has no group '{{ restore_quorum_survivors }}' (restore_quorum_survivors); see inventories/ for an example."
    quiet: true

- name: Read what each survivor knows
  cloudpods.ha.quorum_info:
    name: "{{ __restore_quorum_host }}"
  delegate_to: "{{ __restore_quorum_host }}"
  become: true
  loop: "{{ __restore_quorum_hosts }}"
  loop_control:
    loop_var: __restore_quorum_host
  register: __restore_quorum_read
  ignore_unreachable: true
  failed_when: false
  check_mode: false

- name: Find out who the other masters are
  cloudpods.ha.quorum_plan: &asked
    survivors: "{{ __restore_quorum_read.results }}"
    fenced: "{{ restore_quorum_fenced }}"
    snapshot: "{{ restore_quorum_snapshot }}"
    directory: "{{ restore_quorum_directory }}"
  register: __restore_quorum_others

# From the controller too: a machine that is cut off from the survivors alone still runs.
- name: Test whether another master still accepts connections
  cloudpods.ha.port_probe:
    addresses: "{{ __restore_quorum_others.addresses }}"
    ports: "{{ __restore_quorum_ports }}"
  delegate_to: "{{ __restore_quorum_host }}"
  loop: "{{ __restore_quorum_hosts + ['localhost'] }}"
  loop_control:
    loop_var: __restore_quorum_host
  register: __restore_quorum_probes
  ignore_unreachable: true
  failed_when: false
  check_mode: false
  when:
    - __restore_quorum_others.addresses | length > 0
    - __restore_quorum_ports | length > 0
  vars:
    __restore_quorum_ports: "{{ __restore_quorum_read.results | selectattr('probe_ports', 'defined') | map(attribute='probe_ports') | first | default([]) }}"

- name: Plan the restoration
  cloudpods.ha.quorum_plan:
    <<: *asked
    probes: "{{ __restore_quorum_probes.results | default([]) }}"
  register: __restore_quorum_planned

- name: Show the plan
  cloudpods.ha.show_text:
    lines: "{{ __restore_quorum_plan.text }}"

- name: Assert that the quorum may be restored
  ansible.builtin.assert:
    that: __restore_quorum_plan.state != 'refused'
    fail_msg: "{{ __restore_quorum_plan.refused_text }}"
    quiet: true

- name: Obtain consent to the plan
  cloudpods.ha.consent:
    plan: "{{ __restore_quorum_plan }}"
    directory: "{{ __restore_quorum_folder }}"
    acting: "{{ not ansible_check_mode }}"
    wanted: "{{ restore_quorum_plan }}"
    confirm: "{{ restore_quorum_confirm }}"
    playbook: restore_quorum
  when: __restore_quorum_plan.state != 'nothing_to_do'

- name: Carry out the plan
  ansible.builtin.include_tasks: carry_out.yml
  when:
    - not __restore_quorum_planned.complete
    - not ansible_check_mode
