#!/bin/sh
# Defines set_permissions, which applies a nonempty $mode and $owner to a path and updates $changed.
# shellcheck disable=SC2034 # the script that follows prints $changed
: "${mode?}" "${owner?}"
set -e
changed=no
set_permissions() {
    was=$(stat -c '%a %U:%G' "$1")
    [ -z "$mode" ] || chmod "$mode" "$1"
    [ -z "$owner" ] || chown "$owner" "$1"
    [ "$was" = "$(stat -c '%a %U:%G' "$1")" ] || changed=yes
}
