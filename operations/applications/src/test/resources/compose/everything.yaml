# Nearly every key that means something to a stack.
version: "3.9"

x-common: &common
  logging: {driver: json-file, options: {max-size: 10, tag: ~}}

services:
  db:
    <<: *common
    image: docker.io/library/postgres
    command: sh -c 'echo "a b"' $$HOME
    entrypoint: ["/run", "it"]
    environment: [GREETING=hello, HOME, EMPTY=, NOBODY]
    env_file: everything.env
    labels: {a: 1, b: 1.10, c: }
    hostname: db
    dns: 192.0.2.1
    dns_search: [example.org]
    extra_hosts: ["one:192.0.2.3", "two:192.0.2.4"]
    healthcheck: {test: "pg_isready", interval: 1m30s, timeout: 5s, retries: 3, start_period: 1h}
    init: true
    isolation: default
    cap_add: [NET_ADMIN, sys_time]
    cap_drop: [chown, ALL]
    sysctls: {net.core.somaxconn: 1024}
    ulimits: {nproc: 65535, nofile: {soft: 20000, hard: 40000}}
    user: "1:1"
    working_dir: /srv
    read_only: true
    stdin_open: true
    tty: true
    stop_grace_period: 20s
    stop_signal: SIGUSR1
    volumes:
      - data:/var/lib
      - ./here:/there:ro
      - /abs:/abs:rslave
      - /anonymous
      - ~/site:/home
      - {type: tmpfs, target: /t, tmpfs: {size: 1000}}
      - {type: volume, source: data, target: /nc, volume: {nocopy: true}}
      - {type: volume, source: old, target: /old}
      - {type: bind, source: ./rel, target: /b, bind: {propagation: shared}}
      - remote:/remote
    secrets: [password, {source: token, target: api, uid: "3", gid: "4", mode: 0400}]
    configs: [motd, {source: site, target: /etc/site.conf, mode: 288}]
    networks: {back: {aliases: [database]}, outside: }
    ports:
      - "80"
      - "8080:80"
      - "9000-9002:9000-9002/udp"
      - "1234:1234/udp"
      - {target: 5, published: 55, mode: host, protocol: tcp}
    deploy:
      mode: replicated
      replicas: 2
      labels: [x=y, z]
      endpoint_mode: dnsrr
      update_config: {parallelism: 2, delay: 10s, failure_action: rollback, monitor: 6s, max_failure_ratio: 0.25, order: start-first}
      rollback_config: {delay: 1s}
      restart_policy: {condition: on-failure, delay: 5s, max_attempts: 3, window: 2m}
      placement: {constraints: [node.role==worker], preferences: [{spread: node.labels.zone}], max_replicas_per_node: 1}
      resources:
        limits: {cpus: "0.5", memory: 50M, pids: 10}
        reservations: {cpus: "0.25", memory: 20MB, generic_resources: [{discrete_resource_spec: {kind: gpu, value: 2}}]}
  web:
    image: registry.example:5000/shop/web:1
    depends_on: [db]
    build: .
    container_name: web
    restart: always
    environment: {A: , B: 1e3, C: 0x10, D: 012, E: 1_000, F: "12:30", G: 1000000.0, H: .5, I: 1.0, J: 1e+30, K: 0.00000123, L: 08}
    ports: ["1000-1002:80", "53:53/UDP"]
  guard:
    image: x@sha256:0000000000000000000000000000000000000000000000000000000000000000
    restart: on-failure:3
    cap_add: [ALL, net_admin]
    cap_drop: [ALL, NET_ADMIN]
    extra_hosts: {b: 192.0.2.1, a: 192.0.2.2}
    healthcheck: {disable: true}
    networks: [nodes]
    deploy: {mode: global, update_config: {}}

volumes:
  data:
  old: {external: true}
  remote: {driver: local, driver_opts: {type: nfs, version: 4}, name: exported, labels: {q: 1}}

networks:
  back: {driver: overlay, driver_opts: {encrypted: "true"}, internal: true, attachable: true, ipam: {driver: default, config: [{subnet: 10.9.0.0/24}]}, labels: {l: m}}
  outside: {external: true, name: outer}
  nodes: {external: true, name: host}

secrets:
  password: {file: everything.env}
  token: {external: true}

configs:
  motd: {file: ./everything.env, labels: {k: v}}
  site: {external: true, name: site-1}
