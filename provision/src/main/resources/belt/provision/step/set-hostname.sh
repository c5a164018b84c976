#!/bin/sh
# Sets the host name and, optionally, its line in /etc/hosts.
: "${name?}" "${hosts_line?}"
set -e
if [ -d /run/systemd/system ] && command -v hostnamectl >/dev/null; then
    hostnamectl set-hostname "$name"
else
    echo "$name" >/etc/hostname
    sync /etc/hostname 2>/dev/null || :
    hostname "$name"
fi
[ "$hosts_line" = yes ] || exit 0
# rewritten in place: the file may be a mount
grep -v '^127\.0\.1\.1[[:space:]]' /etc/hosts >/etc/.hosts.belt || :
echo "127.0.1.1 $name" >>/etc/.hosts.belt
cat /etc/.hosts.belt >/etc/hosts
sync /etc/hosts 2>/dev/null || :
rm /etc/.hosts.belt
