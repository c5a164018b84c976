- hosts: web
  gather_facts: no
  force_handlers: yes
  vars: {unit: nginx}
  tasks:
    - name: change {{ unit }}
      command: "true"
      notify: [restart nginx, "reload {{ unit }}"]
    - name: fail on one
      command: "false"
      when: inventory_hostname == 'web1'
  handlers:
    - {name: "restart {{ unit }}", debug: {msg: restarted}}
    - {name: reload nginx, debug: {msg: reloaded}}
