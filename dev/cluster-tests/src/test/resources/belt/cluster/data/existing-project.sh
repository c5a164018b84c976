#!/bin/sh
# Runs on a node, and starts project.yaml with the names and labels that Docker Compose gives it.
set -e
mkdir -p /srv/shop/store
chown 70 /srv/shop/store
echo 0 >/srv/shop/app.conf
image=$(docker inspect -f "{{.Config.Image}}" "$(docker ps -lq -f name=app_)")
label=--label=com.docker.compose
docker network create $label.project=shop $label.network=default shop_default
docker run -d --name shop-sqlite-1 --network shop_default --restart always --user 70 \
    $label.project=shop $label.service=sqlite $label.container-number=1 $label.oneoff=False $label.config-hash=0 \
    -v /srv/shop/store:/data -v /srv/shop/app.conf:/app.conf "$image" sh /workload.sh sqlite
