# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: "ocboot | join | Join with ocboot"
  block:
    - name: "ocboot | join | Write ocboot's configuration from the cluster as it is now"
      ansible.builtin.include_role:
        name: cloudpods.ha.ocboot_config
      vars:
        ocboot_config_purpose: run

    # The module also fails without ocboot's success line. The Node is checked through the API afterwards, as in every join.
    - name: "ocboot | join | Run ocboot"
      cloudpods.ha.ocboot_run:
        path: "{{ ha_settings.ocboot_checkout }}"
        config: "{{ ocboot_config_result.path }}"
        python: "{{ ha_settings.ocboot_python }}"
        command: "{{ ha_settings.ocboot_command }}"
        environment: "{{ ocboot_config_result.environment | combine(ha_settings.ocboot_environment) }}"
        timeout: "{{ ha_settings.ocboot_timeout }}"
        keep: "{{ ha_settings.ocboot_keep }}"
      delegate_to: "{{ ha_settings.ocboot_host }}"
      ignore_unreachable: true
      register: __join_ran

    - name: "ocboot | join | Assert that the host of ocboot answered until ocboot ended"
      ansible.builtin.assert:
        that: __join_ran is reachable
        fail_msg: >-
          {{ ha_settings.ocboot_host }} could not be reached while ocboot ran: {{ __join_ran.msg | default('no reason given') }}. Remove
          {{ ocboot_config_result.path }} there: it holds passwords.
        quiet: true
  always:
    - name: "ocboot | join | Remove ocboot's configuration"
      ansible.builtin.file:
        path: "{{ ha_settings.ocboot_file or ha_connection.directory ~ '/ocboot.yml' }}"
        state: absent
      delegate_to: "{{ ha_settings.ocboot_host }}"
      ignore_unreachable: true
      when: not ha_settings.ocboot_keep

    - name: "ocboot | join | Publish where ocboot's output is"
      ansible.builtin.set_fact:
        # One expression: ansible-core before 2.19 makes text of a number that stands alone.
        join_ocboot_result: >-
          {{ {'primary': (ocboot_config_result | default({})).primary | default(''), 'seconds': __join_output.seconds | default(0),
              'lines': __join_output.lines | default([]), 'saved': [], 'differences': []} }}
      vars:
        __join_output: "{{ __join_ran | default({}) }}"
