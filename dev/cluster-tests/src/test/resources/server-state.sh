#!/bin/sh
# On a machine: prints all that must be the same after it was a node.
hostname
find /etc /opt /usr/sbin /root ! -name '*-' ! -name .pwd.lock -printf '%p %m %u %l\n' | sort
find /etc -type f ! -name '*-' ! -name .pwd.lock -exec md5sum {} + | sort -k 2
ls -d /var/lib/*belt* /var/log/*belt* /run/*belt* /run/docker/plugins/* /sys/fs/cgroup/belt* /sys/fs/cgroup/*/belt* 2>/dev/null
grep belt- /proc/mounts | cut -d' ' -f2
ip -o link | cut -d' ' -f2
ip netns
for v in 4 6; do
    ip -$v rule
    ip -$v route show table all | grep -v fe80
    ip${v#4}tables -S | sort
done
nft list tables | grep belt
sysctl net.ipv4.ip_forward net.ipv6.conf.all.forwarding net.core.somaxconn
ss -Hltun | awk '{ print $1, $5 }' | grep -v 127.0.0.1 | sort
ps -eo args | grep -E '[b]eltd|[w]ireguard|[s]leep 777'
systemctl list-units --all --plain --no-legend 'belt*' 2>/dev/null
docker info -f '{{.LiveRestoreEnabled}} {{.Labels}} {{.Swarm.LocalNodeState}}'
docker ps -aq | xargs -r docker inspect -f '{{.Name}} {{.State.Pid}}'
docker network ls --format '{{.Name}}'
