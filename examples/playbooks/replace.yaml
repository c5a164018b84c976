- name: put another machine in place of a node
  hosts: all
  gather_facts: no
  tasks:
    - name: both names are given
      assert:
        that: [old is defined, new is defined]
        fail_msg: "belt play examples/playbooks/replace.yaml NEW -e old=NODE -e new=NEW"
      run_once: yes

    - name: the new machine runs commands
      command: uptime
      delegate_to: "{{ new }}"
      run_once: yes
      changed_when: false

    - name: replace
      belt: node replace {{ old }} {{ new }} -y
      run_once: yes
