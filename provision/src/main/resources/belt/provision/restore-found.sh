#!/bin/sh
# Puts back what record-found.sh has recorded, unless somebody else has changed it since, or needs it. $1: the node's name
cd /etc/belt/found || exit
if [ "$(cat /proc/sys/kernel/hostname)" = "$1" ]; then
    [ "$(cat name)" = "$1" ] || hostname "$(cat name)" 2>/dev/null || cat name >/proc/sys/kernel/hostname
    if [ -e hostname ]; then
        cat hostname >/etc/hostname
        chmod "$(stat -c %a hostname)" /etc/hostname
    else
        rm -f /etc/hostname
    fi
    own='^127\.0\.1\.1[[:space:]]'
    grep -v "$own" /etc/hosts >hosts.now
    # in place: the file may be a mount
    if [ "$(grep -sv "$own" hosts)" = "$(cat hosts.now)" ]; then
        cat hosts >/etc/hosts
    else
        grep -s "$own" hosts | cat hosts.now - >/etc/hosts
    fi
    sync /etc/hosts /etc/hostname 2>/dev/null
fi
[ -s group ] || groupdel belt 2>/dev/null || delgroup belt 2>/dev/null
# the tasks' way out; the engine keeps it while a container uses it
[ -e gwbridge ] || docker -H unix:///run/docker.sock network rm docker_gwbridge >/dev/null 2>&1

for v in 4 6; do
    family=ip${v#4}
    [ "$(cat forwarding$v)" = 0 ] || continue
    ip -o -$v addr show scope global | grep -qE '^[0-9]+: (docker|br-|virbr|lx[cd]br|podman|cni)' && continue
    grep -rqsE "^ *net.ipv$v.(ip_forward|conf.all.forwarding) *= *1" /etc/sysctl.conf /etc/sysctl.d /etc/ufw/sysctl.conf && continue
    setting=/proc/sys/net/ipv$v/conf/all/forwarding
    [ "$(cat $setting)" = 1 ] && echo 0 >$setting || continue
    grep -q DROP policy$v || "${family}"tables -w -P FORWARD ACCEPT
    nft delete table "$family" belt_forward
done 2>/dev/null

xargs rmdir <new-folders 2>/dev/null
[ ! -d /run/systemd/system ] || { systemctl daemon-reload; systemctl reset-failed beltd 2>/dev/null; }
exit 0
