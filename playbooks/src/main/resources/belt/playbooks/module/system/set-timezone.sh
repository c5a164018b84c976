#!/bin/sh
# Sets the time zone.
: "${zone?}"
[ -f "/usr/share/zoneinfo/$zone" ] || { echo "the node has no time zone $zone: install tzdata" >&2; exit 1; }
if [ ! -d /run/systemd/system ] || ! timedatectl set-timezone "$zone" 2>/dev/null; then
    ln -sfn "/usr/share/zoneinfo/$zone" /etc/localtime
fi
[ ! -f /etc/timezone ] || echo "$zone" >/etc/timezone
