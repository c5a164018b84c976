# With override.yaml laid over it.
version: "3.9"
services:
  a:
    image: one
    command: [x, w]
    ports: ["80:80", "81:81"]
    dns: [192.0.2.1]
    cap_add: [NET_ADMIN]
    volumes: ["first:/z", "second:/b"]
    secrets: [pw]
    environment: {A: 1, B: 2}
    labels: {l: 1}
    networks: {front: {aliases: [x]}, back: }
    ulimits: {nofile: 5}
    extra_hosts: ["a:192.0.2.1"]
    healthcheck: {test: "x", interval: 5s}
    logging: {driver: json-file, options: {a: b}}
    deploy:
      replicas: 3
      resources: {limits: {memory: 5M}}
      placement: {constraints: [node.labels.a==b]}
      update_config: {parallelism: 3, delay: 3s}
      labels: {q: 1}
volumes: {first: {}, second: {labels: {x: 1}}, third: {}}
networks: {front: {driver: overlay, labels: {x: 1}}, back: {internal: true}}
secrets: {pw: {file: everything.env}}
