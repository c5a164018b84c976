#!/bin/sh
# Usage: VOLUME REPOSITORY SERVICE BEFORE TIMEOUT_SECONDS
# Runs only on nodes whose beltd has no built-in backups. It never unlocks or prunes the repository.
set -eu
volume=$1 service=$3 before=$4
export RESTIC_REPOSITORY="$2" RESTIC_PASSWORD_FILE=/run/secrets/password
if [ -f /run/secrets/credentials ]; then
    while IFS= read -r line || [ -n "$line" ]; do
        case $line in [A-Za-z_]*=*) export "${line%"$(printf '\r')"}" ;; esac
    done </run/secrets/credentials
fi
data=$(docker volume inspect -f '{{.Mountpoint}}' "$volume")
flock /run/belt-restic-init.lock sh -c 'restic cat config --no-lock >/dev/null || restic init'
if [ -n "$before" ]; then
    container=$(docker ps -q -f "volume=$volume" -f "label=com.docker.swarm.service.name=$service" | head -n 1)
    timeout "$5" docker exec "${container:?service $service has no running task}" sh -c "$before"
fi
cd "${data%/*}"
restic backup --host belt --tag "$volume" "${data##*/}"
restic snapshots --compact --tag "$volume"
echo "upgrade this node to get consistent snapshots, repository checks and retention"
