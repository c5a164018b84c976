#!/bin/sh
# shellcheck disable=SC2086 # rules are split into words
# Removes what any version of beltd has made in the kernel, by the names of docs/design/contracts.md. beltd leaves it
# there when it ends, so that tasks outlive it.
exec 2>/dev/null # a node may lack each of these programs
for file in /run/belt/names/*/*/pid; do
    read -r pid <"$file" && grep -qF "${file%pid}config" "/proc/$pid/cmdline" && kill "$pid"
done
rm -rf /run/belt/names
ip -o link show |
    sed -nE 's/^[0-9]+: (belt(0|wg|probe|-sites)|bvx[0-9]+|b[ct][a-z0-9]{12})[@:].*/\1/p' |
    while read -r link; do ip link del "$link"; done
# shellcheck disable=SC2010 # the pattern admits only plain names
for place in $(ls /run/netns | grep -xE 'belt-((task-)?[a-z0-9]{25}|tunnel|probe)'); do
    # a process may keep the namespace, and these their UDP ports
    for link in vx0 beltwg; do ip -n "$place" link del $link; done
    ip netns del "$place"
done
for v in 4 6; do
    ip -$v rule show | sed -E 's/ \[(detached|unresolved)\]//g; s/ proto [a-z]+//' |
        grep -E 'fwmark 0x1000/0x1000 (lookup 7710|iif belt0 |nop)|^7700:.* lookup 770[12]' |
        while read -r priority rule; do ip -$v rule del pref "${priority%:}" $rule; done
    ip -$v route flush table 7710
    ip${v#4}tables -w -S FORWARD | grep -E -e '-[io] (belt0|bt\+) |--mark (0x2000/0x3000|0x62656c00/0xffffff00) ' |
        while read -r _ rule; do ip${v#4}tables -w -D $rule; done
done
# belt_forward stays for as long as the machine forwards
nft list tables | grep -E ' belt(_[a-z]+)?$' | grep -v belt_forward | while read -r table; do nft delete $table; done
conntrack -D --dst-nat --mark 0x1000/0x3000 >/dev/null
rm -f /run/docker/plugins/belt.sock
