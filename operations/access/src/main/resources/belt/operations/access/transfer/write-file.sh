#!/bin/sh
# Usage: PATH SOURCE_NAME MODE SIZE
# Writes standard input to a file, atomically where possible.
export LC_ALL=C
to=$1
[ -d "$to" ] && to=$to/$2
[ -L "$to" ] && to=$(readlink -f "$to")
if [ -e "$to" ] && [ ! -f "$to" ]; then exec cat >"$to"; fi
case $to in
*/*) new=${to%/*}/.${to##*/}.belt-$$ ;;
*) new=.$to.belt-$$ ;;
esac
mode=$3
if [ -e "$to" ]; then mode=$(stat -c %a "$to"); fi
umask 077
trap 'rm -f "$new"' EXIT
trap 'exit 1' HUP INT TERM
if ! { true >"$new" && { [ ! -e "$to" ] || chown "$(stat -c %u:%g "$to")" "$new"; }; } 2>/dev/null; then
    rm -f "$new"
    cat >"$to" && { [ "$(stat -c %a "$to")" = "$mode" ] || chmod "$mode" "$to"; }
    exit
fi
cat >"$new" || exit
size=$(wc -c <"$new")
if [ "$4" -gt 0 ] && [ "$size" -ne "$4" ]; then
    echo "$((size)) of $4 bytes arrived" >&2
    exit 1
fi
# Without the flush, a power loss after the rename can leave an empty file.
sync "$new" 2>/dev/null || sync
chmod "$mode" "$new" && mv -f "$new" "$to"
