- hosts: web1
  gather_facts: no
  vars:
    n: 7
    chosen: >-
      {%- if n > 1 -%} ['a', 'b'] {%- else -%} [] {%- endif -%}
    mapping: '{"a": {{ n }}, "b": null}'
    word: "{% if n %}False{% endif %}"
    section: "[{{ inventory_hostname }}]"
    sum: "[{{ n }} + 1]"
    json: "{{ chosen | to_json }}"
    written: '{"a": 1}'
    line: "x\n"
    ended: "{{ line }}\n"
    lines: |
      {% for i in range(5) if i is odd %}
      {{ loop.index }}/{{ loop.length }}={{ i }}
      {% endfor %}
      {% if n %}end{% endif %}
  tasks:
    - name: texts that have the form of data
      debug: {msg: "is {{ [chosen, mapping, word, section, sum, json, written] | to_json }}"}
    - name: newlines
      debug: {msg: "is {{ [lines, ended] | to_json }}"}
    - name: as a loop
      debug: {msg: "{{ item }}"}
      loop: "{% if n %}['x', 'y']{% endif %}"
    - name: words
      set_fact: {a: "no", b: "Yes", c: "on", d: "1", e: "{{ 'false' }}", f: ["no"], g: "[{{ n }}]"}
    - name: in one line
      set_fact: h=true
    - name: facts
      debug: {msg: "is {{ [a, b, c, d, e, f, g, h] | to_json }}"}
    - name: hostvars
      debug: {msg: "is {{ [hostvars.web1.n is defined, hostvars.web1.a, hostvars.web1.color] }}"}
    - name: magic
      debug: {msg: "is {{ [inventory_dir | basename, play_hosts, ansible_version.full is version('2.10', '>')] }}"}
    - name: a text as a condition
      debug: {msg: "{{ item }}"}
      when: item
      loop: [word, ""]
