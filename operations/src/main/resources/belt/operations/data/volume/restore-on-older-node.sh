#!/bin/sh
# Usage: VOLUME REPOSITORY SNAPSHOT DIRECTORY
# Downloads a snapshot into an empty staging directory, in a cluster whose beltd has no built-in backups.
set -eu
volume=$1 snapshot=$3 staging=$4
export RESTIC_REPOSITORY="$2" RESTIC_PASSWORD_FILE=/run/secrets/password
if [ -f /run/secrets/credentials ]; then
    while IFS= read -r line || [ -n "$line" ]; do
        case $line in [A-Za-z_]*=*) export "${line%"$(printf '\r')"}" ;; esac
    done </run/secrets/credentials
fi
known=$(restic snapshots --no-lock --compact --tag "$volume")
if [ "$snapshot" != latest ] && ! echo "$known" | grep -q "^$(printf %.8s "$snapshot")"; then
    echo "$volume has no snapshot $snapshot" >&2
    exit 1
fi
restic restore --no-lock --verify --tag "$volume" --target "$staging.download" "$snapshot"
mv -T "$staging.download/_data" "$staging"
rmdir "$staging.download"
sync -f "$staging"
