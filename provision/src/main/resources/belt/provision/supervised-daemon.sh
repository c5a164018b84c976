#!/bin/sh
# Finds the process and log position of a supervised daemon; fails if it is not running.
# shellcheck disable=SC2034 # for daemon-progress.sh
: "${supervise?}" "${name?}" "${run_dir?}" "${log_dir?}"
"$supervise" status "$name" | grep -q 'running\|waiting' || exit 1
p=0
read -r p b <"$run_dir/$name.child"
log=$(wc -c <"$log_dir/$name.log")
# A daemon that exits at once is never seen running, but the supervisor logs each exit.
[ "$p" != 0 ] || [ ! -e "$run_dir/$name.last" ] || p=exited-$log
