#!/bin/sh
# Prints the parts of the operator's computer that belt must leave as they were.
set -eu
dpkg-query --show --showformat '${Package} ${Version} ${Status}\n'
iptables -S
iptables -t nat -S
nft --stateless list ruleset
# Only the settings of this network namespace can be compared, and only writable entries are settings.
find /proc/sys/net -type f -perm -600 ! -name stable_secret -exec grep -H '' {} + | sort
ip -4 route show table all
ip rule
cat /etc/resolv.conf /etc/hosts /run/docker.pid
docker ps --all --quiet | xargs docker inspect --format '{{.Name}} {{.State.Status}} {{.State.StartedAt}}'
docker images --quiet
docker network ls --quiet
