#!/bin/sh
# Creates a file or directory with a random name.
: "${prefix?}" "${suffix?}" "${directory?}"
set -e
u=$(LC_ALL=C tr -dc a-z0-9 </dev/urandom | head -c 10)
p=$prefix$u$suffix
umask 077
set -C
if [ "$directory" = yes ]; then mkdir "$p"; else : >"$p"; fi
echo "path=$p"
echo changed=yes
