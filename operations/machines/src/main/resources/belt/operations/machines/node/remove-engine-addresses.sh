#!/bin/sh
# Usage: FILE
# Removes the TCP and TLS options from the engine's unit file.
cp -p "$1" "$1.before-belt" && sed -i -E \
    -e 's#[[:space:]](-H|--host)[[:space:]=]*tcp://[^[:space:]]+##g' \
    -e 's#[[:space:]]--tls(cacert|cert|key)[[:space:]=]+[^[:space:]]+##g' \
    -e 's#[[:space:]]--tls(verify)?(=[^[:space:]]+)?([[:space:]]|$)#\3#g' "$1" || exit
sync "$1" "$1.before-belt" 2>/dev/null || true
