name: shop
services:
  db:
    image: 127.0.0.1:5000/postgres
    container_name: shop-db
    restart: always
    user: postgres
    command: [sh, /entrypoint.sh]
    environment: {PGDATA: /var/lib/postgresql/data, POSTGRES_PASSWORD: secret, PGPASSWORD: secret, PGHOST: 127.0.0.1}
    volumes: ["data:/var/lib/postgresql/data"]
    stop_signal: SIGINT
    healthcheck: {test: [CMD, psql, -c, select], interval: 1s, start_period: 5m}
  web:
    build: web
    restart: always
    command: ${WEB_COMMAND:-httpd -f -h /www}
    environment: {PGHOST: db, PGUSER: postgres, PGPASSWORD: secret}
    depends_on: {db: {condition: service_healthy}}
    ports: ["8080:80"]
    volumes: ["./uploads:/www/uploads", "./certs:/www/certs:ro", "./motd.txt:/www/motd.txt", "./app.db:/app.db"]
    stop_signal: SIGKILL
    deploy: {update_config: {monitor: "${MONITOR:-5s}"}}
volumes:
  data:
networks:
  default: {ipam: {config: [{subnet: 172.29.7.0/24}]}}
