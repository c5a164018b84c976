name: shop
services:
  pages:
    image: busybox
    restart: always
    healthcheck: {test: [CMD, wget, -qO-, 127.0.0.1], interval: 10s}
    deploy: {replicas: 3}
    x-belt:
      routes: [{host: www.shop.test, https: false}]
  # It runs on every node, so that both sides of a partition can try to write.
  orders:
    image: orders
    restart: always
    environment:
      DATABASE_URL: postgresql://postgres:example@db/postgres?connect_timeout=5
    deploy: {mode: global}
    x-belt:
      routes: [{host: www.shop.test, path: /cgi-bin, https: false}]
  db:
    image: postgres:15
    restart: always
    environment: {POSTGRES_PASSWORD: example}
    volumes: ["data:/var/lib/postgresql/data"]
volumes:
  data:
    x-belt:
      backup:
        repository: s3:${S3_URL}/backups
        password: backup_password
        credentials: storage
        schedule: "*/2 * * * *"
        recover: {max_age: 1h, after: 10s}
secrets:
  backup_password: {content: example}
  storage: {environment: S3_CREDENTIALS}
