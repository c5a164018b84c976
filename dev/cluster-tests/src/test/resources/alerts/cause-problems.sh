#!/bin/bash
# Causes the problems that AlertsIT expects, and prints when.
set -euo pipefail
caused() { echo "$(date -u +%T) caused: $1"; }

openssl req -x509 -newkey rsa:2048 -nodes -days 20 -subj /CN=own.test -addext subjectAltName=DNS:own.test -out own.crt -keyout own.key
belt stack deploy -y --detach --resolve-image never -c stack.yaml app >&2
caused 'certificates, crash loop, failed job'
belt ssh m2 -- 'mount -t tmpfs -o size=1m tmpfs /var/lib/docker/volumes && fallocate -l 1M /var/lib/docker/volumes/ballast'
caused 'full disk'
# shellcheck disable=SC2016
belt ssh m2 -- 'kill -STOP "$(cat /var/run/docker.pid)"'
# shellcheck disable=SC2016
belt ssh m2 -- 'for pid in $(find /run -xdev -name init.pid -exec awk 1 {} +); do kill -KILL $pid || true; done'
caused 'hanging engine without containers'
belt ssh m3 -- "$(cat fill-memory.sh)"
caused 'full memory'
belt service update -y --detach --entrypoint /missing app_updated >&2
caused 'failed update'
# The proxy would otherwise move to the managers.
belt ssh 'm[1:3]' -- ln -sf /bin/false /usr/sbin/haproxy
belt machine kill -y w1 >&2
caused 'node down, with the proxy, a service, a job and a backup'
