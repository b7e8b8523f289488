# SPDX-License-Identifier: GPL-3.0-or-later
---
# Two of three masters die at once. The playbooks, as a user runs them, restore the quorum from master-1, which has two of the four drives of each MinIO, and
# replace both.
- name: Quorum | Restore the quorum from one master
  hosts: localhost
  gather_facts: false
  vars_files: [../shared/vars/texts.yml]
  vars: &vars
    bed: "{{ playbook_dir }}/../../tests/bed/bed"
    state: "{{ lookup('ansible.builtin.env', 'CLOUDPODS_HA_BED_STATE') | default('/var/lib/cloudpods-ha-bed', true) }}"
    restore: [ansible-playbook, cloudpods.ha.restore_quorum, -i, "{{ state }}/inventory.yml", -e, restore_quorum_confirm=false]
  environment: &plain
    ANSIBLE_FORCE_COLOR: "false"
    ANSIBLE_NOCOLOR: "true"
  tasks:
    # While most masters are down, Kubernetes evicts no pod. The first replacement needs these, and master-3 is replaced last.
    - name: Move DNS and the provisioner of volumes to a master that will die
      ansible.builtin.shell: |
        set -e
        {{ bed }} kubectl cordon master-1 master-2
        {{ bed }} kubectl delete pod --all-namespaces -l k8s-app=kube-dns
        {{ bed }} kubectl delete pod --all-namespaces -l app=local-path-provisioner
      changed_when: true

    - name: Wait until they are there
      ansible.builtin.command:
        # `kubectl wait` of 1.15 ignores --all-namespaces.
        argv: ["{{ bed }}", kubectl, get, pod, --all-namespaces, -l, "{{ item }}", -o, "jsonpath={.items[*].status.containerStatuses[*].ready}"]
      loop: [k8s-app=kube-dns, app=local-path-provisioner]
      register: moved
      until: moved.stdout.split() | unique == ['true']
      retries: 60
      delay: 2
      changed_when: false

    - name: Let pods be scheduled everywhere again
      ansible.builtin.command:
        argv: ["{{ bed }}", kubectl, uncordon, master-1, master-2]
      changed_when: true

    - name: Kill two masters
      ansible.builtin.command:
        argv: ["{{ bed }}", kill, "{{ item }}"]
      loop: [master-2, master-3]
      changed_when: true

    # As somebody does who tries what often helps. Without an API server kubelet then ends no static pod any more.
    - name: Restart kubelet, or K3s, on the one that lives
      ansible.builtin.command:
        argv: ["{{ bed }}", ssh, master-1, systemctl, restart, --no-block, "{{ 'kubelet' if flavour == 'kubeadm' else 'k3s' }}"]
      changed_when: true
      vars:
        flavour: "{{ lookup('ansible.builtin.file', state ~ '/flavour') }}"

    - name: Write the inventory with the one that lives
      ansible.builtin.command:
        argv: ["{{ bed }}", inventory, --lost, master-2, --replacement, master-4, --survivors, master-1]
      changed_when: true

    - name: Restore the quorum
      ansible.builtin.command:
        argv: "{{ restore }}"
      environment:
        ANSIBLE_STDOUT_CALLBACK: cloudpods.ha.progress
      register: restored
      changed_when: true

    - name: Show the run, which took {{ restored.delta }}
      ansible.builtin.debug:
        var: restored.stdout_lines

    - name: Assert that it says so
      ansible.builtin.assert:
        that: texts.quorum_restored in restored.stdout
        fail_msg: "{{ restored.stdout }}"
        quiet: true

    - name: Assert that the next run changes nothing
      ansible.builtin.command:
        argv: "{{ restore }}"
      register: quiet
      changed_when: false
      failed_when: quiet.rc != 0 or quiet.stdout is search('changed=[1-9]')

    # The bed's inventory requires 20 s.
    - name: Wait until the cluster has known for long enough that they are down
      ansible.builtin.pause:
        seconds: 40

- name: Quorum | Replace both dead masters
  hosts: localhost
  gather_facts: false
  vars_files: [../shared/vars/texts.yml]
  vars:
    <<: *vars
  environment: *plain
  tasks:
    - name: Replace each
      ansible.builtin.include_tasks: ../shared/tasks/replace_dead.yml
      loop:
        - {lost: master-2, replacement: master-4, survivors: [master-1]}
        - {lost: master-3, replacement: master-3, survivors: [master-1, master-4]}
      loop_control:
        loop_var: dead
        label: "{{ dead.lost }}"
