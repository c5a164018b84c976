#!/bin/sh
# Prints the firewall rules that drop probe packets.
: "${seconds?}" "${data_port?}" "${first_port?}" "${last_port?}"
counters() {
    echo "== $1"
    ! grep -qs . /proc/net/ip_tables_names || iptables-legacy-save -c | grep -E '^[*]|DROP|REJECT'
}
# Resets only clean up after probes, and firewalls drop those whose probe was lost.
probes="tcp flags & (rst | ack) == rst accept
    udp dport $data_port @th,96,24 0xffffff limit rate 100/second burst 100 packets meta nftrace set 1
    udp dport 51820-51821 limit rate 20/second meta nftrace set 1
    udp dport 7946 limit rate 50/second burst 50 packets meta nftrace set 1
    meta l4proto { tcp, udp } th sport $first_port-$last_port limit rate 200/second burst 200 packets meta nftrace set 1
    meta l4proto { tcp, udp } th dport $first_port-$last_port limit rate 200/second burst 200 packets meta nftrace set 1"
trap 'nft delete table inet belt_trace' EXIT
trap exit HUP INT PIPE TERM
counters before
if nft "add table inet belt_trace; delete table inet belt_trace; table inet belt_trace {
    chain in { type filter hook prerouting priority -450; $probes; }
    chain out { type filter hook output priority -450; $probes; }
}"; then
    echo '== trace'
    timeout "$seconds" nft -a monitor trace | awk '
        / packet: / { packet = $0 }
        /verdict drop|policy drop/ { rule = $0; sub(/^trace id [^ ]* /, "", rule); if (seen[rule]++ < 100) print packet "\n" $0 }'
else
    sleep "$seconds"
fi
counters after
! grep -qs '^ENABLED=yes' /etc/ufw/ufw.conf || echo '== ufw'
