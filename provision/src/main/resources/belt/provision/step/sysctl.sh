#!/bin/sh
# Defines "one KEY VALUE", which sets a kernel parameter and records its previous value.
mkdir -p /etc/belt
b=/etc/belt/sysctl.before
r=/etc/belt/sysctl.refused
d=/etc/sysctl.d/90-belt.conf
touch $b $r
one() {
    p=/proc/sys/$(echo "$1" | tr . /)
    [ -e "$p" ] || { echo "absent $1"; return; }
    old=$(tr '\t' ' ' <"$p")
    [ "$old" = "$2" ] && return
    first=$(sed -n "s/^$1 = //p" $d 2>/dev/null) || :
    grep -q "^$1=" $b || echo "$1=${first:-$old}" >>$b
    if ! { echo "$2" >"$p"; } 2>/dev/null; then
        grep -qxF "$1=$2" $r || echo "$1=$2" >>$r
        echo "refused $1 $old"
        return
    fi
    new=$(tr '\t' ' ' <"$p")
    [ "$new" = "$2" ] || echo "differs $1 $new"
}
