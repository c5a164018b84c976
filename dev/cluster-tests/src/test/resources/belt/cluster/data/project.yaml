name: shop
services:
  sqlite:
    image: ${IMAGE}
    user: "70"
    command: [sh, /workload.sh, sqlite]
    environment: {REVISION: "${PROJECT:-0}"}
    restart: always
    deploy: {placement: {constraints: [node.labels.tier==data]}}
    volumes:
      - type: bind
        source: ./store
        target: /data
        x-belt:
          backup: {repository: /mnt/backups/repository, password: key, keep: 2, schedule: "0 0 29 2 *"}
      - ./app.conf:/app.conf

secrets:
  key: {file: ../password.txt}
