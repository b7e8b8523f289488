# SPDX-License-Identifier: GPL-3.0-or-later
---
# group_vars may set ansible_become for all hosts. Null leaves the choice to the keyword `become` of each play and hook.
- name: "controller | Act on the controller as the user that runs Ansible"
  ansible.builtin.set_fact:
    ansible_become:
  when: ansible_become | default(false, true) | bool

- name: "controller | Check the Python packages and collections of the controller"
  cloudpods.ha.controller:
