#!/bin/sh
# Prints the facts that every play needs.
: "${manager?}"
read -r h </proc/sys/kernel/hostname
read -r k </proc/sys/kernel/osrelease
read -r _ m _ </proc/meminfo
s=no
[ ! -d /run/systemd/system ] || s=yes
printf '%s\n' "$h" "$(uname -m)" "$k" "$m" "$(nproc)" $s "$manager"
cat /etc/os-release 2>/dev/null || cat /usr/lib/os-release 2>/dev/null
! read -r v 2>/dev/null </etc/debian_version || echo "DEBIAN_VERSION=$v"
echo "INTERFACES=$(cd /sys/class/net 2>/dev/null && echo *)"
