name: shop
x-django: &django
  build: app
  stop_signal: SIGINT
  environment:
    DB_PASSWORD: ${DB_PASSWORD:?}
    SITE: ${BELT_PREVIEW_PREFIX:-}www.shop.test
services:
  web:
    <<: *django
    restart: always
    ports: ["8000:8000"]
    healthcheck: {test: [CMD, wget, -qO-, "127.0.0.1:8000"], interval: 1s, timeout: 20s, retries: 120}
    depends_on:
      migrate: {condition: service_completed_successfully}
    x-belt:
      routes: [{host: www.shop.test, port: 8000, https: false}]
  migrate:
    <<: *django
    command: [python3, manage.py, migrate]
    depends_on:
      db: {condition: service_healthy}
  db:
    image: postgres:15
    restart: always
    environment:
      POSTGRES_PASSWORD: ${DB_PASSWORD:?}
    healthcheck: {test: [CMD, psql, -h, 127.0.0.1, -c, SELECT 1], interval: 1s, timeout: 20s, retries: 120}
    volumes: ["data:/var/lib/postgresql/data"]
volumes:
  data:
    x-belt:
      backup:
        repository: s3:${S3_URL}/backups
        password: backup_password
        credentials: storage
        schedule: "0 0 29 2 *"
secrets:
  backup_password: {content: example}
  storage: {environment: S3_CREDENTIALS}
