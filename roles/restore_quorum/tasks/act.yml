# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: "act | {{ __restore_quorum_step.act }}"
  cloudpods.ha.phase:
    name: restoration_act
    plan: "{{ __restore_quorum_plan }}"
    options:
      act: "{{ __restore_quorum_name }}"
      host: "{{ __restore_quorum_step.known_as[1] }}"
      holder: "{{ __restore_quorum_locks.results[0].holder }}"
      fenced: "{{ restore_quorum_fenced }}"
      directory: "{{ __restore_quorum_folder }}"
      timeout: "{{ restore_quorum_timeout }}"
  delegate_to: "{{ __restore_quorum_step.known_as[1] }}"
  become: true
  register: __restore_quorum_acted
  # A snapshot and its token are secrets.
  diff: false
  when: __restore_quorum_name != 'vip'

- name: "act | Keep the journal"
  ansible.builtin.set_fact:
    __restore_quorum_done: "{{ __restore_quorum_acted }}"
  when: __restore_quorum_acted is not skipped and __restore_quorum_name != 'park'

- name: "act | Make one survivor carry the VIP"
  ansible.builtin.include_role:
    name: cloudpods.ha.vip
  vars:
    vip_address: "{{ __restore_quorum_plan.vip }}"
    vip_survivors: ["{{ __restore_quorum_plan.executor.host }}"]
    vip_promote: "{{ __restore_quorum_plan.promote }}"
    vip_provider: "{{ __restore_quorum_plan.provider }}"
    vip_api_path: "{{ __restore_quorum_plan.journal.api_path }}"
  when: __restore_quorum_name == 'vip'
