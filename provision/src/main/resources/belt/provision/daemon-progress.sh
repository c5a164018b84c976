#!/bin/sh
# Prints the process id $p, then a line that changes while the process makes progress.
: "${p?}" "${log?}"
cpu=$(sed 's/^.*) //' "/proc/$p/stat" 2>/dev/null | awk '{print int(($12 + $13) / 100)}')
echo "$p"
busy=$(grep -qs ') [RD] ' "/proc/$p"/task/*/stat && date +%s)
echo "$cpu $log $busy"
