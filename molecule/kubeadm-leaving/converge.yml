# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Converge | Start the client
  ansible.builtin.import_playbook: ../shared/client.yml
  vars:
    act: start

- name: Converge | Replace master-1 by master-4
  ansible.builtin.import_playbook: ../shared/leave.yml
  vars:
    leaving: master-1
    replacement: master-4
    masters: [master-1, master-2, master-3]

- name: Converge | Check that the cluster is complete after master-1
  ansible.builtin.import_playbook: ../shared/verify.yml
  vars:
    workers: [worker-1]
    databases_expected: [default-influxdb, default-victoria-metrics]

- name: Converge | Replace master-2 by the reinstalled master-1, which a stand-in for ocboot joins
  ansible.builtin.import_playbook: ../shared/leave.yml
  vars:
    leaving: master-2
    replacement: master-1
    masters: [master-2, master-3, master-4]
    options: [-e, "{{ by_ocboot | to_json }}"]
    by_ocboot:
      replace_master_join_method: ocboot
      replace_master_ocboot_user_password: of-the-web-user
      replace_master_ocboot_checkout: "{{ state }}/ocboot-recording-standin"
      replace_master_ocboot_environment: {STANDIN_MODE: success, STANDIN_JOIN: "{{ playbook_dir }}/../ocboot/join master-3 master-1"}

- name: Converge | Replace master-3 by the reinstalled master-2
  ansible.builtin.import_playbook: ../shared/leave.yml
  vars:
    leaving: master-3
    replacement: master-2
    masters: [master-1, master-3, master-4]

- name: Converge | Check that the cluster is complete after master-3
  ansible.builtin.import_playbook: ../shared/verify.yml
  vars:
    lost: master-3
    masters: [master-1, master-2, master-4]
    workers: [worker-1]
    databases_expected: [default-influxdb, default-victoria-metrics]

- name: Converge | Stop the client, and compare what was confirmed to it
  ansible.builtin.import_playbook: ../shared/client.yml
  vars:
    act: stop
