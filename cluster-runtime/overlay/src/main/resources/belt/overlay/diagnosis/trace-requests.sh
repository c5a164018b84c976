#!/bin/sh
# Prints the nftables trace until the folder is removed. Creates the file "ready" in it once the trace is being received.
: "${folder?}" "${seconds?}"
{
    timeout "$seconds" stdbuf -oL nft -a monitor trace &
    monitor=$!
    while [ -d "$folder" ] && kill -0 "$monitor"; do
        # Netlink protocol 12 is netfilter, and group 9 carries traces.
        if [ ! -e "$folder/ready" ] && grep -Eq '^\S+ +12 +\S+ +00000100 ' /proc/net/netlink; then
            touch "$folder/ready"
        fi
        sleep 0.1
    done
    # nft prints more slowly than packets arrive: wait for its receive queue to empty.
    for _ in $(seq 50); do
        grep -Eq '^\S+ +12 +\S+ +00000100 +[1-9]' /proc/net/netlink || break
        sleep 0.1
    done
    kill "$monitor"
} | awk '
    # Each line starts with its request, as in "reply 64001", and is printed once for all segments.
    / belt_requests .* comment "/ { match($0, /comment "[^"]*"/); request[$3] = substr($0, RSTART + 9, RLENGTH - 10); next }
    $3 in request {
        line = $0
        sub(/^trace id [^ ]* /, "", line)
        gsub(/ ip (id|length) [0-9]+| (tcp flags ==|udp length) [^(]*$|counter packets [0-9]+ bytes [0-9]+ /, "", line)
        line = request[$3] " " line
        if (!seen[line]++ && printed++ < 10000) print line
    }'
