#!/bin/sh
# Keeps Debian packages from starting daemons until this shell exits.
set -e
p=/usr/sbin/policy-rc.d
if [ ! -e $p ]; then
    trap 'rm -f $p' EXIT
    printf '#!/bin/sh\nexit 101\n' >$p
    chmod 755 $p
fi
