- name: Prometheus's node exporter
  hosts: all
  become: yes
  vars:
    version: 1.9.1
    checksum: "" # sha256:…, from the release's sha256sums.txt
    listen: 127.0.0.1:9100
    machine: "{{ 'arm64' if ansible_architecture == 'aarch64' else 'amd64' }}"
    folder: "node_exporter-{{ version }}.linux-{{ machine }}"
    url: "https://github.com/prometheus/node_exporter/releases/download/v{{ version }}/{{ folder }}.tar.gz"
  tasks:
    - name: the machine runs systemd
      assert:
        that: ansible_service_mgr == 'systemd'
        fail_msg: "the exporter is a unit of systemd; a local machine has that with --define init=systemd"
        quiet: yes

    - name: account
      user: {name: node-exporter, system: yes, create_home: no, shell: /usr/sbin/nologin}

    - name: archive
      get_url:
        url: "{{ url }}"
        dest: "/opt/{{ folder }}.tar.gz"
        checksum: "{{ checksum if checksum else omit }}"

    - name: program
      unarchive: {src: "/opt/{{ folder }}.tar.gz", dest: /opt, remote_src: yes, creates: "/opt/{{ folder }}/node_exporter"}

    - name: unit
      copy:
        content: |
          [Unit]
          Description=Prometheus node exporter
          After=network-online.target

          [Service]
          User=node-exporter
          ExecStart=/opt/{{ folder }}/node_exporter --web.listen-address={{ listen }}
          Restart=on-failure
          NoNewPrivileges=yes
          ProtectHome=yes

          [Install]
          WantedBy=multi-user.target
        dest: /etc/systemd/system/node-exporter.service
      notify: restart

    - name: started, also after a restart of the machine
      systemd: {name: node-exporter, state: started, enabled: yes}
  handlers:
    - name: restart
      shell: systemctl daemon-reload && systemctl restart node-exporter
