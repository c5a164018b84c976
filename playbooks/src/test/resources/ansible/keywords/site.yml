- hosts: web
  gather_facts: "{{ gather }}"
  serial: "{{ batch }}"
  vars: {gather: false, batch: 5, lenient: true, tries: 2, part: more, app_b: 1, app_a: 2, said: {msg: from args}, words: [a, b]}
  tasks:
    - {name: ignored, command: "false", ignore_errors: "{{ lenient }}"}
    - {name: only checked, command: "true", check_mode: "{{ lenient }}"}
    - {name: once, debug: {msg: once}, run_once: "{{ lenient | bool }}"}
    - {name: skipped, command: "true", become: "{{ missing }}", when: missing is defined}
    - {name: omitted, debug: {msg: shown}, no_log: "{{ missing | default(omit) }}"}
    - name: tried
      command: "false"
      register: tried
      until: tried.rc == 0
      retries: "{{ tries }}"
      delay: "{{ 0 }}"
      ignore_errors: "yes"
    - {name: attempts, debug: {msg: "{{ tried.attempts }} times"}}
    - {name: whole condition, debug: {msg: holds}, when: "{{ tries > 1 }}"}
    - {name: part of one, debug: {msg: holds}, when: "'{{ part }}' in words"}
    - {name: arguments, debug: , args: "{{ said }}"}
    - {name: names, debug: {msg: "{{ query('varnames', '^app_') | sort | join(' ') }}"}}
    - {name: version, debug: {msg: newer}, when: "'4.10' is version_compare('4.9', '>=')"}
    - {name: never, debug: {msg: never}, tags: "{{ ['never'] }}"}
    - import_tasks: "{{ part }}.yml"
    - block:
        - {name: notifies, command: "true"}
      notify: outer
    - block:
        - {name: notifies its own, command: "true", notify: inner}
      notify: replaced
  handlers:
    - {name: outer, debug: {msg: outer}}
    - {name: inner, debug: {msg: inner}}
    - {name: replaced, debug: {msg: replaced}}
