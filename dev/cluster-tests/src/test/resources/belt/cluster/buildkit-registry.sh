#!/bin/sh
# Starts a registry on this node's loopback interface with the image base:1. It requires the login builder:sesame.
set -eu
mkdir -p /srv/base/bin
cd /srv
chmod +x /root/docker-registry
cat >users <<'END'
builder:$2b$04$W9uUUvnl3lNVl0lHC4a3z.71A03Soezrqzc9/RpnlIHwg0xMLzM2a
END
cat >registry.yml <<'END'
version: 0.1
storage: {filesystem: {rootdirectory: /srv/registry}}
http: {addr: "127.0.0.1:5000"}
auth: {htpasswd: {realm: test, path: /srv/users}}
END
setsid /root/docker-registry serve registry.yml </dev/null >registry.log 2>&1 &
docker import /root/base.tar 127.0.0.1:5000/base:1
until echo sesame | docker login -u builder --password-stdin 127.0.0.1:5000; do kill -0 $!; done
docker push 127.0.0.1:5000/base:1
docker rmi 127.0.0.1:5000/base:1
docker logout 127.0.0.1:5000
