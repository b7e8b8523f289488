# SPDX-License-Identifier: GPL-3.0-or-later
---
# Replaces a master that lives, by the playbook as a user runs it; then checks that a second run changes nothing. `leaving` and `replacement` are names of
# hosts, `masters` all masters before, `options` further arguments of the command.
- name: Leave | Replace a master that lives
  hosts: localhost
  gather_facts: false
  vars_files: [../shared/vars/texts.yml]
  vars:
    bed: "{{ playbook_dir }}/../../tests/bed/bed"
    state: "{{ lookup('ansible.builtin.env', 'CLOUDPODS_HA_BED_STATE') | default('/var/lib/cloudpods-ha-bed', true) }}"
    replace: [ansible-playbook, cloudpods.ha.replace_master, -i, "{{ state }}/inventory.yml", -e, "replace_master_leaving={{ leaving }}"]
  environment:
    ANSIBLE_FORCE_COLOR: "false"
    ANSIBLE_NOCOLOR: "true"
  tasks:
    - name: Reinstall the replacement from scratch, unless it is the spare machine
      ansible.builtin.command:
        argv: ["{{ bed }}", "{{ item }}", "{{ replacement }}"]
      loop: [kill, reinstall]
      changed_when: true
      when: replacement != 'master-4'

    - name: Write the inventory
      ansible.builtin.command:
        argv: "{{ [bed, 'inventory', '--lost', leaving, '--replacement', replacement, '--survivors'] + masters }}"
      changed_when: true

    - name: Replace the master
      ansible.builtin.command:
        argv: "{{ replace + options | default([]) }}"
      environment:
        ANSIBLE_STDOUT_CALLBACK: cloudpods.ha.progress
      register: replaced
      changed_when: true

    - name: Show the run, which took {{ replaced.delta }}
      ansible.builtin.debug:
        var: replaced.stdout_lines

    - name: Assert that it says so
      ansible.builtin.assert:
        that: "texts.done ~ [leaving, texts.replaced_by, replacement] | join(' ') in replaced.stdout"
        fail_msg: "{{ replaced.stdout }}"
        quiet: true

    - name: Assert that the next run changes nothing
      ansible.builtin.command:
        argv: "{{ replace }}"
      register: quiet
      changed_when: false
      failed_when: quiet.rc != 0 or quiet.stdout is search('changed=[1-9]') or texts.nothing_to_do not in quiet.stdout
