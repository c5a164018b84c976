#!/bin/sh
# Refreshes apt's package lists if they are too old. Follows packages.sh.
: "${valid_seconds?}"
if [ $(($(date +%s) - $(stat -c %Y /var/lib/apt/lists))) -gt "$valid_seconds" ]; then
    refresh_lists
fi
