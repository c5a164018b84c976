#!/bin/sh
# Runs the script $action, and reports a change if the output of $query differs afterwards.
: "${query?}" "${action?}"
look() { eval "$query"; }
before=$(look)
(
    set -e
    eval "$action"
) >&2
code=$?
[ $code = 0 ] || exit $code
if [ "$before" = "$(look)" ]; then echo changed=no; else echo changed=yes; fi
