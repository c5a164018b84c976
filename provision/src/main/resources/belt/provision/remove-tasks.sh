#!/bin/sh
# Most tasks end when the node leaves its cluster; a node whose beltd did not answer has not left.
if [ -n "$(find /var/lib/belt/adoptions /var/lib/belt/adopted -type f 2>/dev/null)" ]; then
    /opt/belt/current/bin/beltd --release-projects || exit
fi
for group in /sys/fs/cgroup/belt-exec /sys/fs/cgroup/*/belt-exec; do
    for task in "$group"/*/; do
        for _ in $(seq 50); do
            [ -d "$task" ] && ! rmdir "$task" || break
            xargs kill -KILL <"$task/cgroup.procs"
            sleep 0.1
        done
    done
    rmdir "$group"
done 2>/dev/null
umount /run/belt/files 2>/dev/null
rmdir /run/belt-files 2>/dev/null
export DOCKER_HOST=unix:///run/docker.sock
ids=$(docker ps -aq --filter label=com.docker.swarm.task.id 2>/dev/null) || exit 0
# shellcheck disable=SC2086 # a list of ids
[ -z "$ids" ] || docker rm -f $ids >/dev/null
for network in $(docker network ls -q --filter driver=belt); do
    for container in $(docker ps -aq --filter "network=$network"); do
        docker network disconnect -f "$network" "$container"
    done
    docker network rm "$network" >/dev/null & # each waits for the driver, which has gone
done
wait
