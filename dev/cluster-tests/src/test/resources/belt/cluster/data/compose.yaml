version: "3.9"
x-deploy: &deploy
  placement: {constraints: [node.labels.tier==data]}
  restart_policy: {delay: 500ms}
  update_config: {monitor: 500ms, order: "${ORDER:-stop-first}"}
  rollback_config: {monitor: 500ms, order: "${ORDER:-stop-first}"}
x-service: &service
  build: image
  user: "70"
  deploy: *deploy
x-volume: &volume
  x-belt:
    backup: {repository: /mnt/backups/repository, password: key, keep: 2, schedule: "0 0 29 2 *"}

services:
  db:
    <<: *service
    command: [sh, /workload.sh, db]
    environment: {REVISION: "${DATABASE:-0}"}
    volumes: ["data:/data", "wal:/wal"]
  mapped:
    <<: *service
    command: [sh, /workload.sh, mapped]
    environment: {REVISION: "${FILES:-0}"}
    volumes: ["files:/data"]
  journal:
    <<: *service
    command: [sh, /workload.sh, journal]
    environment: {REVISION: "${FILES:-0}"}
    volumes: ["files:/data"]
  web:
    <<: *service
    command: [httpd, -f, -p, "8080", -h, /www]
    stop_signal: SIGKILL
    deploy: {<<: *deploy, replicas: 2}
    x-belt:
      routes: [{host: app.test, port: 8080, https: false}]
      autoscale: {min: 2, max: 3, cpus: 0.9}

volumes:
  data: *volume
  wal: *volume
  files: *volume

secrets:
  key: {file: password.txt}
