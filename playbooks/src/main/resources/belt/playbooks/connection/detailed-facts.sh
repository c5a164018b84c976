#!/bin/sh
# Prints facts, each line starting with its kind.
export LC_ALL=C
{ hostname -f || cat /proc/sys/kernel/hostname; } 2>/dev/null | sed 's/^/fqdn /'
echo "user $(id -un) $(id -u) $(id -g)"
date '+date %Y %m %d %H %M %S %A %w %W %s %Z %z'
date -u '+utc %Y-%m-%dT%H:%M:%SZ'
sed 's/^/memory /; s/:/ /' /proc/meminfo
sed 's/^/uptime /' /proc/uptime
sed -n 's/^\([a-z_ ]*[a-z]\)[^:a-z]*: */cpu \1=/p' /proc/cpuinfo
ip -o link 2>/dev/null | sed 's/^/link /'
ip -o addr 2>/dev/null | sed 's/^/addr /'
ip -4 route show default 2>/dev/null | sed 's/^/route4 /'
ip -6 route show default 2>/dev/null | sed 's/^/route6 /'
while read -r from at type options _; do
    case $from in
    /*) echo "mount $from $at $type $options $(stat -f -c '%S %b %a' "$at" 2>/dev/null)" ;;
    esac
done </proc/mounts
v=$(systemd-detect-virt 2>/dev/null)
[ -n "$v" ] || [ ! -e /.dockerenv ] || v=docker
echo "virtual ${v:-none}"
sed 's/^/selinux /' /sys/fs/selinux/enforce 2>/dev/null
sed 's/^/machine /' /etc/machine-id 2>/dev/null
sed 's/^/product /' /sys/class/dmi/id/product_name 2>/dev/null
sed 's/^/vendor /' /sys/class/dmi/id/sys_vendor 2>/dev/null
sed -n 's/^nameserver  */dns /p' /etc/resolv.conf 2>/dev/null
env | sed 's/^/env /'
