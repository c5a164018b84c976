- name: restart nodes one by one
  hosts: all
  become: yes
  serial: 1
  max_fail_percentage: 0
  vars: {always: no, drain: yes}
  tasks:
    - name: is a restart needed
      stat: {path: /run/reboot-required}
      register: required

    - name: has it beltd
      stat: {path: /opt/belt/current/bin/beltd, get_checksum: no}
      register: beltd

    - name: restart
      when: required.stat.exists or always | bool
      block:
        - name: its availability
          belt: node inspect {{ inventory_hostname }} -o jsonpath={.items[0].Spec.Availability}
          register: before
          changed_when: false
          check_mode: no
          when: beltd.stat.exists and drain | bool
        - name: move the tasks away
          belt: node drain {{ inventory_hostname }} -y
          when: before is not skipped
        - name: restart
          reboot: {reboot_timeout: 600}
      always:
        - name: the availability as before
          belt: node update --availability {{ before.stdout }} {{ inventory_hostname }}
          register: back
          until: back is succeeded
          retries: 30
          delay: 2
          when: before.stdout | default('drain') in ['active', 'pause']
