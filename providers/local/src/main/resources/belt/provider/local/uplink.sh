#!/bin/sh
# Runs on the host, in the uplink's directory. Every link, rule and sysctl that it creates is in a namespace of belt's.
#   uplink.sh router     creates the router
#   uplink.sh slirp      starts slirp4netns
#   uplink.sh relay      starts the relay
#   uplink.sh proxies    redirects the web traffic of the machines that have a proxy; fails if the router is unplugged
set -eu
PATH=$PATH:$BELT_PATH

# locate RUNNER PROGRAM ARGUMENT… uses the host's program, or else the one in the machine's base with its libraries.
locate() {
    runner=$1 name=$2
    shift 2
    if command -v "$name" >/dev/null; then
        "$runner" "$name" "$@"
        return
    fi
    for loader in "$BELT_BASE"/usr/lib/"$(uname -m)"-linux-gnu/ld-linux*; do :; done
    "$runner" "$loader" --library-path "${loader%/*}" "$(PATH=$BELT_BASE/usr/bin:$BELT_BASE/usr/sbin command -v "$name")" "$@"
}

inside() { nsenter --net="/run/netns/$BELT_ROUTER" "$@"; }

# The control group is how belt finds and stops a daemon.
daemon() {
    echo "$BELT_GROUPS" | while read -r group; do echo $$ >"$group/cgroup.procs"; done
    exec env -i PATH="$PATH" LC_ALL=C.UTF-8 setsid --fork "$@" </dev/null >>log 2>&1
}

# The mounts of the slirp4netns sandbox must not propagate to the host.
sandboxed() { daemon unshare --mount --propagation slave "$@"; }

case $1 in
router)
    ip netns add "$BELT_ROUTER"
    nsenter --net="$BELT_FABRIC" ip -batch - <<X
link add $BELT_PORT type veth peer name eth0 address $BELT_MAC netns $BELT_ROUTER
link set $BELT_PORT master $BELT_BRIDGE up
X
    locate inside nft -f - <<X
table ip uplink {
    set proxied { type ipv4_addr; }
    chain guard {
        type filter hook prerouting priority -150;
        iifname "tap0" ct state != { established, related } drop
        iifname "eth0" ip saddr $BELT_HOST drop
        iifname "eth0" ip saddr != $BELT_RANGE drop
    }
    chain web {
        type nat hook prerouting priority -100;
        ip saddr != @proxied return
        ip daddr $BELT_ADDRESS tcp dport != 53 dnat to $BELT_ADDRESS:$BELT_WEB_PORT
        ip daddr { 0.0.0.0/8, 127.0.0.0/8, 169.254.0.0/16, $BELT_RANGE } return
        tcp dport { 80, 443, 5000, 8080, 8443 } dnat to $BELT_ADDRESS:$BELT_WEB_PORT
    }
    chain outbound {
        type nat hook postrouting priority 100;
        oifname "tap0" masquerade
    }
}
X
    inside ip -batch - <<X
addr add $BELT_ADDRESS/${BELT_RANGE#*/} dev eth0
link set eth0 up
route add unreachable 169.254.0.0/16
X
    # A new namespace inherits the host's route_localnet.
    inside sh -ec 'cd /proc/sys/net/ipv4; echo 0 | tee conf/*/route_localnet; echo 1 >ip_forward'
    ;;
slirp)
    # shellcheck disable=SC3045 # dash, bash and BusyBox have these options
    ulimit -n "$(ulimit -Hn)"
    locate sandboxed slirp4netns --configure --cidr="$BELT_TRANSIT" --disable-host-loopback --disable-dns \
        --enable-sandbox --enable-seccomp --ready-fd=3 --netns-type=path "/run/netns/$BELT_ROUTER" tap0 3>slirp.ready
    ;;
relay)
    daemon "$BELT_JAVA" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -Xms8m -Xmx256m \
        --enable-native-access=ALL-UNNAMED -cp "$BELT_CLASS_PATH" "$BELT_MAIN" "$BELT_ROUTER" "$BELT_ADDRESS"
    ;;
proxies)
    nsenter --net="$BELT_FABRIC" ip link show "$BELT_PORT"
    {
        echo 'flush set ip uplink proxied'
        for file in proxies/[0-9]*[0-9]; do
            [ ! -f "$file" ] || echo "add element ip uplink proxied { ${file#*/} }"
        done
    } | locate inside nft -f -
    ;;
esac
