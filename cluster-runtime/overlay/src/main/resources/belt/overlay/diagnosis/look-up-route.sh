#!/bin/sh
# Prints what the kernel does with one packet. The arguments are those of "ip route get", starting with the destination.
if route=$(ip -o route get "$@" 2>&1); then
    printf '== route\n%s\n== entry\n' "$route"
    ip -o route get fibmatch "$@"
    gateway=$(printf '%s\n' "$route" | sed -n 's/.* via \([0-9.]*\) .*/\1/p')
    echo '== neighbour'
    ip neigh show to "${gateway:-$1}" nud all
else
    printf '== error\n%s\n== discarding\n' "$route"
    ip -4 route show table all match "$1" | grep -E '^(blackhole|unreachable|prohibit) '
fi
echo '== rules'
ip rule show
echo '== policies'
ip -o xfrm policy show | head -n 200
