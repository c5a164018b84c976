- hosts: web
  gather_facts: false
  tasks:
    - {name: first only, add_host: {name: "{{ inventory_hostname }}", groups: "joined,late", shade: red}}
    - {name: holder, add_host: {hostname: holder, token: abc}}
    - {name: at once, debug: {msg: "{{ groups.joined | join }} {{ shade | default('none') }} {{ 'late' in group_names }}"}}
- hosts: joined
  gather_facts: false
  tasks:
    - {name: later, debug: {msg: "{{ shade }} {{ hostvars.holder.token }}"}}
