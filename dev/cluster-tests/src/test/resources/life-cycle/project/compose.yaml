name: shop
services:
  db:
    build: db
    restart: always
    environment: {POSTGRES_PASSWORD: example}
    volumes: ["data:/var/lib/postgresql/data"]
    deploy:
      placement: {constraints: [node.labels.tier==data]}
      update_config: {monitor: 1s}
  web:
    build: web
    restart: always
    depends_on: [db]
    environment:
      DATABASE_URL: postgresql://postgres:example@db/postgres?tcp_user_timeout=8000
      RELEASE: ${RELEASE}
      RES_OPTIONS: attempts:5 # a beltd that starts on an overloaded host can answer DNS queries late
    volumes: ["./site:/site:ro"]
    healthcheck: {test: [CMD, wget, -qO-, "http://127.0.0.1/cgi-bin/release"], interval: 2s, retries: 150}
    deploy:
      replicas: 2
      update_config: {order: start-first, parallelism: 2, monitor: 1s}
    x-belt:
      acme: &acme {directory: "https://${HOST}:14000/dir", root: ca}
      routes:
        - shop.test
        - {host: api.test, certificate: certificate, key: key}
      autoscale: {min: 2, max: 3, cpus: 4}
  wiki:
    build: web
    restart: always
    volumes: ["./wiki:/www/wiki"]
    deploy:
      placement: {constraints: [node.hostname==manager1]}
      update_config: {monitor: 1s}
    x-belt: {acme: *acme, routes: [shop.test/wiki]}
volumes:
  data:
    x-belt:
      backup: {repository: /mnt/backups/shop, password: backup, keep: 5, schedule: "0 0 29 2 *"}
configs:
  ca: {file: ca.crt}
secrets:
  backup: {content: correct horse}
  certificate: {file: api.crt}
  key: {file: api.key}
