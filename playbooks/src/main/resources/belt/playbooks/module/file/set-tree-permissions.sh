#!/bin/sh
# Applies a nonempty owner and mode to a directory tree.
: "${path?}" "${owner?}" "${mode?}"
set -e
changed=no
[ -d "$path" ] || { mkdir -p "$path"; changed=yes; }
if [ -n "$owner" ] && [ -n "$(chown -R -h -c "$owner" "$path")" ]; then changed=yes; fi
if [ -n "$mode" ] && [ -n "$(chmod -R -c "$mode" "$path")" ]; then changed=yes; fi
echo "changed=$changed"
