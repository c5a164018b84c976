#!/bin/sh
# Finds the process and log position of a systemd unit; fails if it is not running.
# shellcheck disable=SC2034 # for daemon-progress.sh
: "${unit?}"
s=$(systemctl is-active "$unit")
[ "$s" = active ] || [ "$s" = activating ] || exit 1
p=$(systemctl show -p MainPID --value "$unit")
log=$(journalctl -u "$unit" -n 1 -o cat --show-cursor --no-pager 2>/dev/null | tail -n 1)
# A daemon that exits at once is never seen running.
[ "$p" != 0 ] || p=exited-$(systemctl show -p NRestarts --value "$unit")
