#!/bin/sh
# Creates a new host key and prints its public half.
cd /etc/ssh || exit
if [ ! -s belt_host_key ] || [ ! -s belt_host_key.pub ]; then
    rm -f belt_host_key belt_host_key.pub
    ssh-keygen -q -t ed25519 -N '' -C "root@$(uname -n)" -f belt_host_key || exit
fi
sync belt_host_key belt_host_key.pub . 2>/dev/null # clients pin this key, so it must survive a power loss
cat belt_host_key.pub
