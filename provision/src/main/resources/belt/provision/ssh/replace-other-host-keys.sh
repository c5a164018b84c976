#!/bin/sh
# Replaces the RSA and ECDSA host keys, if there are any.
set -eu
cd /etc/ssh
for type in rsa ecdsa; do
    key=ssh_host_${type}_key
    [ -f "$key" ] || continue
    rm -f "$key.next" "$key.next.pub"
    ssh-keygen -q -t "$type" -N '' -C "root@$(uname -n)" -f "$key.next"
    sync "$key.next" "$key.next.pub" 2>/dev/null || true
    mv -f "$key.next" "$key"
    mv -f "$key.next.pub" "$key.pub"
    if command -v restorecon >/dev/null; then restorecon "$key" "$key.pub"; fi
done
sync . 2>/dev/null || true
systemctl reload ssh 2>/dev/null || systemctl reload sshd 2>/dev/null || kill -HUP "$(cat /run/sshd.pid)"
