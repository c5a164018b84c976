#!/bin/sh
# Atomically replaces $file with $content, which is public.
: "${file?}" "${content?}"
set -eu
umask 022
trap 'rm -f "$file.rotating"' EXIT
printf '%s' "$content" >"$file.rotating"
sync "$file.rotating"
mv -f "$file.rotating" "$file"
sync "$(dirname "$file")"
