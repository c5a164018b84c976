#!/bin/sh
# Defines "one KEY VALUE", which sets a kernel parameter and records its previous value.
mkdir -p /etc/belt
b=/etc/belt/sysctl.before
touch $b
one() {
    p=/proc/sys/$(echo "$1" | tr . /)
    [ -e "$p" ] || { echo "absent $1"; return; }
    old=$(tr '\t' ' ' <"$p")
    [ "$old" = "$2" ] && return
    grep -q "^$1=" $b || echo "$1=$old" >>$b
    if ! { echo "$2" >"$p"; } 2>/dev/null; then
        echo "refused $1 $old"
        return
    fi
    new=$(tr '\t' ' ' <"$p")
    [ "$new" = "$2" ] || echo "differs $1 $new"
}
