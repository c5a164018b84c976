#!/bin/sh
# Usage: [FILE PREVIOUS_CONTENT]...
# Refreshes the package lists, and restores the files if that fails. Follows packages.sh.
refresh_lists && exit
status=$?
while [ $# -gt 0 ]; do
    if [ -n "$2" ]; then printf %s "$2" >"$1"; else rm -f "$1"; fi
    shift 2
done
exit "$status"
