#!/bin/sh
# Fills the memory of a 2 GiB machine to 93%.
set -eu
stat=/sys/fs/cgroup/memory.stat
[ -e $stat ] || stat=/sys/fs/cgroup/memory/memory.stat
used=$(awk '$1 == "anon" || $1 == "total_rss" { print int($2 / 1048576) }' $stat)
mount -t tmpfs -o size=2g tmpfs /mnt
fallocate -l "$((1905 - used))M" /mnt/ballast
