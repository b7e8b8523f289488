# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: "k3s | join | Join with the survivor's K3s program, unless the replacement has one"
  block:
    - name: "k3s | join | Fetch the program from the survivor"
      cloudpods.ha.phase:
        name: fetch
        options: {source: "{{ __join_k3s.program }}", destination: "{{ __join_copy }}"}
      delegate_to: "{{ ha_plan.executor.host }}"
      become: true
      when: not __join_host.program

    - name: "k3s | join | Write K3s's files, and start it to join the cluster"
      cloudpods.ha.phase:
        name: k3s
        plan: "{{ ha_plan }}"
        connection: "{{ ha_connection }}"
        options:
          timeout: "{{ join_timeout }}"
          copy: "{{ '' if __join_host.program else __join_copy }}"
          program: "{{ __join_k3s.program }}"
          files: "{{ __join_k3s.files + __join_named.files | map('combine', {'keep': true}) | list }}"
          links: "{{ __join_k3s.links }}"
          secrets: "{{ __join_k3s.secrets }}"
      delegate_to: "{{ ha_plan.replacement.host }}"
      become: true
  # This also removes the copy of a killed run.
  always:
    - name: "k3s | join | Remove the copy on the controller"
      ansible.builtin.file:
        path: "{{ __join_copy }}"
        state: absent
