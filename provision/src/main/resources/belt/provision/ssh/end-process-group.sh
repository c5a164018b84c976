#!/bin/sh
# Terminates the process group of the process $p.
: "${p?}"
g=$(sed 's/.*) //' /proc/"$p"/stat 2>/dev/null | cut -d' ' -f3)
g=${g:-$p}
[ "$g" -gt 1 ] || exit 0
kill -TERM -"$g" 2>/dev/null
i=0
while [ $i -lt 20 ]; do
    case "$(sed 's/.*) //' /proc/"$p"/stat 2>/dev/null)" in ''|Z*) break;; esac
    sleep 0.1; i=$((i+1))
done
kill -KILL -"$g" 2>/dev/null
exit 0
