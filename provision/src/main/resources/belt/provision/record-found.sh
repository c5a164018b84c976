#!/bin/sh
# Records what provisioning and beltd are about to change, for restore-found.sh.
set -e
# shellcheck disable=SC2174 # /etc exists
mkdir -p -m 755 /etc/belt
rm -rf /etc/belt/found.new
mkdir -m 700 /etc/belt/found.new
cd /etc/belt/found.new
cat /proc/sys/kernel/hostname >name
for file in /etc/hostname /etc/hosts /etc/docker/daemon.json; do
    [ ! -e $file ] || cp -p $file .
done
for folder in needrestart/conf.d needrestart systemd/system/docker.service.d systemd/system/docker-.scope.d modules-load.d sysctl.d docker; do
    [ -e /etc/$folder ] || echo /etc/$folder
done >new-folders
[ ! -e /sys/class/net/docker_gwbridge ] || : >gwbridge
{
    grep '^belt:' /etc/group >group
    cat /proc/sys/net/ipv4/conf/all/forwarding >forwarding4
    cat /proc/sys/net/ipv6/conf/all/forwarding >forwarding6
    iptables -w -S FORWARD | head -n 1 >policy4
    ip6tables -w -S FORWARD | head -n 1 >policy6
} 2>/dev/null || :
# Otherwise a power loss can leave empty copies, which would later replace the real files.
sync ./* . 2>/dev/null || :
[ -e ../found ] || mv ../found.new ../found
