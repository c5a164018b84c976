#!/bin/sh
# Prints counters of discarded and diverted packets, a line each: the value, the subsystem and a description.
awk '$1 != group { group = $1; split($0, names); next }
    { for (i = 2; i <= NF; i++) if (names[i] ~ /Errors|NoRoutes|NoPorts|ReversePath|FragFails|ReasmFails|MinTTL/) print $i, "kernel", $1 names[i] }' \
    /proc/net/snmp /proc/net/netstat
[ ! -e /proc/net/xfrm_stat ] || awk '{ print $2, "xfrm", $1 }' /proc/net/xfrm_stat
tc -s qdisc show | awk '
    $1 == "qdisc" { name = $5 " " ($2 == "ingress" ? "ingress" : $2 == "clsact" ? "both" : "egress") " qdisc " $2 " " $3 }
    $1 == "Sent" { print $7 + 0, "tc", name }'
tc qdisc show | awk '$2 == "clsact" { print $5, "egress" } $2 == "clsact" || $2 == "ingress" { print $5, "ingress" }' |
    while read -r device direction; do
        tc -s filter show dev "$device" "$direction" | awk -v place="$device $direction" '
            $1 == "filter" { match($0, /pref [0-9]+ [a-z0-9]+/); filter = substr($0, RSTART, RLENGTH); action = "" }
            $1 == "action" { action = $0; sub(/^[^:]*: */, "", action) }
            $1 == "Sent" && action != "" { print (action ~ /Redirect/ ? $4 : $7 + 0), "tc", place, "filter", filter ":", action }'
    done
! grep -qs . /proc/net/ip_tables_names || iptables-legacy-save -c |
    sed -En 's/^\[([0-9]+):[0-9]+\] (.* -j (DROP|REJECT|DNAT|SNAT|REDIRECT|NOTRACK|CT|NFQUEUE).*)/\1 iptables-legacy \2/p'
