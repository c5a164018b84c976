#!/bin/sh
# Prints the state of the cluster and the logs of its machines after a failure. Runs in the cluster's directory.
date -u
for command in 'node ls' 'volume ls' 'service ls'; do
    # shellcheck disable=SC2086
    timeout 10 "$BELT" $command
done
timeout 10 "$BELT" docker stack ps --no-trunc --format '{{.ID}} {{.Name}} {{.Node}} {{.DesiredState}}/{{.CurrentState}} {{.Error}}' app
for service in db mapped journal data-backup files-backup; do
    timeout 5 "$BELT" logs --tail 6 "app_$service"
done
timeout 5 "$BELT" why shop_sqlite
timeout 5 "$BELT" logs --tail 6 shop_sqlite
cd .belt/app/local/disks || exit
ls -d ./*/docker/volumes/*/*
tail -n 30 ./*/upper/var/log/belt/beltd.log | tr -d '\0' # power loss leaves zeros in a log
tail -n 4 ./*/upper/var/log/belt/dockerd.log
