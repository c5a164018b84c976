name: trial
x-service: &service
  image: ${IMAGE}
  command: [sh, -c, "busybox mv /data/static /data/renamed; exec sleep 86400"]
  stop_signal: SIGKILL
  restart: always
  deploy: {placement: {constraints: [node.labels.tier==data]}}

services:
  db: {<<: *service, volumes: ["data:/data", "wal:/wal"]}
  reader: {<<: *service, volumes: ["files:/data"]}

volumes: {data: {}, wal: {}, files: {}}
