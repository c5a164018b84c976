#!/bin/sh
# Prints whether a systemd unit is active, and whether it is enabled.
: "${unit?}"
[ -d /run/systemd/system ] || { echo none; exit; }
systemctl is-active "$unit"
s=$(systemctl is-enabled "$unit" 2>/dev/null) &&
    case $s in indirect | alias) s=disabled ;; *) s=enabled ;; esac
echo "$s"
