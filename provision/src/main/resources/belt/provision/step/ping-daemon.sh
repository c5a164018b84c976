#!/bin/sh
# Usage: SOCKET...
# Pings a daemon. Without curl it only checks that the socket exists, and continues.
: "${seconds?}" "${path?}" "${socket?}"
if command -v curl >/dev/null; then
    for candidate; do
        curl -fs -m "$seconds" --unix-socket "$candidate" "http://belt$path" >/dev/null && exit 0
    done
    exit 1
fi
test -S "$socket" || exit 1
