#!/bin/sh
# Prints or changes the public address of the operator's router in dev/clouds. A change breaks open connections.
set -eu
old=$(ip -n home -o -4 addr show dev wan | sed 's/.* inet \([0-9.]*\).*/\1/')
case ${1:-$old} in
"$old") ;;
198.51.100.2 | 198.51.100.1[6-9] | 198.51.100.[2-5][0-9] | 198.51.100.6[0-3])
    # In this order, because an interface loses its routes with its last address.
    ip -n home addr add "$1/32" dev wan
    ip -n home addr del "$old/32" dev wan
    ;;
*)
    echo "usage: operator-address [ADDRESS], with 198.51.100.2 or an address from 198.51.100.16 to 198.51.100.63" >&2
    exit 2
    ;;
esac
echo "${1:-$old}"
