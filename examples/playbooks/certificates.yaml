- name: new certificates
  hosts: all
  gather_facts: no
  serial: [1, 25%]
  max_fail_percentage: 0
  tasks:
    - name: renew
      belt: cert renew {{ inventory_hostname }} -y
    - name: check
      belt: cert verify {{ inventory_hostname }}
      changed_when: false
