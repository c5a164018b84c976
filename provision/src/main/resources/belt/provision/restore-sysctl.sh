#!/bin/sh
# Restores the recorded kernel parameters.
: "${recorded?}"
[ -f "$recorded" ] || exit 0
while IFS='=' read -r k v; do
    # containers that stay need it, and their engine set it before us or would have
    [ "$k" = net.ipv4.ip_forward ] && command -v dockerd >/dev/null && continue
    echo "$v" >"/proc/sys/$(echo "$k" | tr . /)" || :
done <"$recorded" 2>/dev/null
