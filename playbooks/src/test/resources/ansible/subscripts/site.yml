- {hosts: "prod[0]", gather_facts: no, tasks: [{name: first, debug: {msg: a}}]}
- {hosts: "prod:!prod[0]", gather_facts: no, tasks: [{name: others, debug: {msg: b}}]}
- {hosts: "prod[1:]", gather_facts: no, tasks: [{name: rest, debug: {msg: c}}]}
- {hosts: "prod[-1]", gather_facts: no, tasks: [{name: last, debug: {msg: d}}]}
- {hosts: "prod[0:1]", gather_facts: no, tasks: [{name: two, debug: {msg: e}}]}
- {hosts: "{{ target | default('db') }}", gather_facts: no, tasks: [{name: template, debug: {msg: f}}]}
- hosts: "db:web"
  gather_facts: no
  vars: {n: 7}
  tasks:
    - {name: order, debug: {msg: "{{ ansible_play_hosts | join(' ') }}"}}
    - {name: line, set_fact: {line: "{{ n }}\n"}}
    - {name: length, debug: {msg: "{{ line | string | length }}"}}
    - {name: items, debug: {msg: x}, loop: [1], register: r}
    - {name: summary, debug: {msg: "{{ r.msg }}"}}
