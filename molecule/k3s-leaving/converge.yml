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

- name: Converge | Check that the cluster is complete
  ansible.builtin.import_playbook: ../shared/verify.yml

- name: Converge | Stop the client, and compare what was confirmed to it
  ansible.builtin.import_playbook: ../shared/client.yml
  vars:
    act: stop

# This bed has no worker, so the client moves from master-3 to master-4. Its last check covers what both wrote.
- name: Converge | Start the client on the new master
  ansible.builtin.import_playbook: ../shared/client.yml
  vars:
    act: start

- name: Converge | Replace master-2 by the reinstalled master-1
  ansible.builtin.import_playbook: ../shared/leave.yml
  vars:
    leaving: master-2
    replacement: master-1
    masters: [master-2, master-3, master-4]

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

- name: Converge | Stop the client, and compare what was confirmed to it
  ansible.builtin.import_playbook: ../shared/client.yml
  vars:
    act: stop
