#!/bin/sh
# Makes sshd use the new host key.
cd /etc/ssh || exit
[ ! -e belt_host_key ] || mv -f belt_host_key ssh_host_ed25519_key || exit # an interrupted run may have moved it
mv -f belt_host_key.pub ssh_host_ed25519_key.pub || exit
sync . 2>/dev/null
if command -v restorecon >/dev/null; then restorecon ssh_host_ed25519_key ssh_host_ed25519_key.pub; fi
systemctl reload ssh 2>/dev/null || systemctl reload sshd 2>/dev/null || kill -HUP "$(cat /run/sshd.pid)"
