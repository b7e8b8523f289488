# SPDX-License-Identifier: GPL-3.0-or-later
---
__restore_quorum_hosts: "{{ groups[restore_quorum_survivors] }}"
__restore_quorum_folder: "{{ restore_quorum_directory }}/restore-quorum"
__restore_quorum_name: "{{ __restore_quorum_step.known_as[0] }}"
__restore_quorum_plan: "{{ __restore_quorum_planned.plan }}"
