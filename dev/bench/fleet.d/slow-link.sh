#!/bin/sh
# Inside dev/clouds, replaces the laptop's link with one of 20 Mbit/s in each direction and a round trip of 50 ms.
set -eu
: "${BED_CONTROL:?run this inside dev/clouds}"
ip link delete wlan0
nice -n -10 dpipe vde_plug tap://wlan0 = wirefilter -d 25 = vde_plug tap://lan </dev/null >/dev/null 2>&1 &
timeout 30 sh -c 'until ip link show wlan0 && ip link show lan; do sleep 0.1; done' >/dev/null 2>&1
ip link set lan netns home
ip address add 192.168.178.20/24 dev wlan0
ip link set wlan0 up
ip route add default via 192.168.178.1
ip -n home address add 192.168.178.1/24 dev lan
ip -n home link set lan up
tc qdisc add dev wlan0 root tbf rate 20mbit burst 32k latency 100ms
tc -n home qdisc add dev lan root tbf rate 20mbit burst 32k latency 100ms
