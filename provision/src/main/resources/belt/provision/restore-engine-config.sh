#!/bin/sh
# Takes belt's settings from the engine without a restart. $1: the file to become its configuration; empty for none
# A reload ignores what the file lacks, so the engine first reads one that turns belt's settings off.
set -e
config=/etc/docker/daemon.json off=/etc/belt/daemon.json.off
put() {
    cat "$1" >$config
    sync $config 2>/dev/null || :
}
pid=$(cat /run/docker.pid 2>/dev/null) || :
if [ "$(cat "/proc/$pid/comm" 2>/dev/null)" = dockerd ]; then
    since=$(date +%s)
    put $off
    kill -HUP "$pid"
    for _ in $(seq 30); do
        timeout 30 docker -H unix:///run/docker.sock events --since "$since" --until "$(($(date +%s) + 1))" -f event=reload |
            grep -q . && break
    done
fi
if [ -n "$1" ]; then put "$1"; else rm -f $config; fi
sync /etc/docker 2>/dev/null || :
