#!/bin/sh
# Waits for cloud-init and prints its status.
: "${seconds?}"
[ -e /run/cloud-init/result.json ] || [ -d /run/systemd/system ] || exit 0
command -v cloud-init >/dev/null 2>&1 || exit 0
if [ -e /run/cloud-init/result.json ] || [ -e /run/cloud-init/disabled ]; then
    exec cloud-init status --wait 2>&1
fi
timeout "$seconds" cloud-init status --wait 2>&1
