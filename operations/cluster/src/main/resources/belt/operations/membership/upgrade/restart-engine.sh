#!/bin/sh
# Restarts the engine under whichever supervisor runs it.
if [ -d /run/systemd/system ]; then
    systemctl try-restart containerd 2>/dev/null # some engines start their own
    systemctl restart docker
elif /etc/belt/supervise status dockerd >/dev/null 2>&1; then
    /etc/belt/supervise restart dockerd
else
    kill "$(cat /run/docker.pid)"
fi
