#!/bin/sh
# Refreshes the package lists, and runs the script $undo if that fails. Follows packages.sh.
: "${undo?}"
refresh_lists && exit
status=$?
eval "$undo"
exit "$status"
