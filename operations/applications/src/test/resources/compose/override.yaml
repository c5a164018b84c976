version: "3.9"
services:
  a:
    image: two
    command: [z]
    ports: ["80:90", "82:82"]
    dns: [192.0.2.2]
    cap_add: [SYS_TIME]
    volumes: ["third:/z", "./here:/0"]
    secrets: [{source: pw, target: t}]
    environment: {B: 3, C: 4}
    labels: {k: 2}
    networks: {front: {aliases: [w]}}
    ulimits: {nofile: {soft: 1, hard: 2}}
    extra_hosts: ["b:192.0.2.1"]
    healthcheck: {interval: 6s}
    logging: {options: {c: d}}
    deploy:
      replicas: 0
      resources: {limits: {cpus: "1"}}
      placement: {constraints: [node.labels.c==d]}
      update_config: {delay: 4s}
      labels: {r: 1}
  b: {image: q}
networks: {front: {attachable: true, labels: {z: 1}}}
volumes: {second: {driver: other}}
