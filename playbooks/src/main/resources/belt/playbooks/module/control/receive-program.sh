#!/bin/sh
# Writes standard input to the temporary executable $t.
t=
trap 'rm -f "$t"' EXIT
for d in "${TMPDIR:-/tmp}" "$HOME" /var/tmp /var/lib; do
    new=$(mktemp "$d/.belt.XXXXXX" 2>/dev/null) || continue
    rm -f "$t"
    t=$new
    chmod 700 "$t" && [ -x "$t" ] && break
done
cat >"${t:?no folder takes a temporary file}" || exit
