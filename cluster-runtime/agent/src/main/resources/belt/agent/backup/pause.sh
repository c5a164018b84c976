#!/bin/sh
# Usage: SECONDS CONTAINER...
# Pauses containers until standard input closes or the time is over. It outlives beltd, so they are resumed if beltd dies.
trap '' HUP PIPE
seconds=$1
shift
docker pause "$@" >/dev/null && echo paused && timeout "$seconds" cat
for container; do
    attempts=0
    until docker unpause "$container" >/dev/null 2>&1; do
        paused=$(docker ps -q -f "id=$container" -f status=paused) && [ -z "$paused" ] && break
        attempts=$((attempts + 1))
        [ $attempts -lt 600 ] || exit 1
        sleep 1
    done
done
