# SPDX-License-Identifier: GPL-3.0-or-later
---
# Moving the VIP breaks kubelets' connections to it.
- name: Wait until every survivor is Ready
  cloudpods.ha.phase:
    name: join_wait
    plan: "{{ ha_plan }}"
    connection: "{{ ha_connection }}"
    options:
      until: [survivors]
      timeout: "{{ ocboot_config_retries | int * ocboot_config_delay | int }}"
      delay: "{{ ocboot_config_delay }}"
  when: not __ocboot_config_read_only

- name: Read the survivors' files, and copy them before a run
  cloudpods.ha.ocboot_host_files:
    provider: "{{ ha_connection.provider }}"
    save_as: "{{ ha_plan.lost.name if ocboot_config_purpose == 'run' else '' }}"
  loop: "{{ __ocboot_config_survivors | map(attribute='host') }}"
  loop_control:
    loop_var: __ocboot_config_survivor
  delegate_to: "{{ __ocboot_config_survivor }}"
  become: true
  register: __ocboot_config_files
  failed_when: false
  no_log: true

- name: Inspect the checkout of ocboot, and what will run it
  cloudpods.ha.ocboot_checkout_info:
    path: "{{ ha_settings.ocboot_checkout }}"
    program: "{{ ha_settings.ocboot_command | default([], true) | first | default(ha_settings.ocboot_python | default('')) }}"
  delegate_to: "{{ ha_settings.ocboot_host }}"
  register: __ocboot_config_checkout
  when: ha_settings.ocboot_checkout | length > 0

- name: Write ocboot's configuration, or refuse
  cloudpods.ha.phase:
    name: ocboot_configuration
    plan: "{{ ha_plan }}"
    connection: "{{ ha_connection }}"
    options:
      replacement: "{{ __ocboot_config_replacement }}"
      survivors: "{{ __ocboot_config_survivors }}"
      files: "{{ __ocboot_config_files.results }}"
      checkout: "{{ __ocboot_config_checkout.checkout | default({}) }}"
      options: "{{ ha_settings.ocboot_options | combine({'only_look': __ocboot_config_read_only, 'onecloud_user_password': ocboot_config_user_password}) }}"
      host: "{{ ha_settings.ocboot_host }}"
      path: "{{ '' if ocboot_config_purpose == 'check' else __ocboot_config_path }}"
  delegate_to: "{{ ha_settings.ocboot_host }}"
  register: __ocboot_config_made

- name: Publish the result
  ansible.builtin.set_fact:
    ocboot_config_result:
      host: "{{ ha_settings.ocboot_host }}"
      path: "{{ __ocboot_config_path }}"
      environment: "{{ __ocboot_config_made.result.environment }}"
      primary: "{{ __ocboot_config_made.result.primary }}"
      warnings: "{{ __ocboot_config_made.result.warnings }}"
      checkout: "{{ __ocboot_config_checkout.checkout | default({}) }}"
  when: ocboot_config_purpose != 'check'
