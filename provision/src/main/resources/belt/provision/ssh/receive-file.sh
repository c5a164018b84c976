#!/bin/sh
# Writes standard input to a file atomically, if its checksum matches.
: "${to?}" "${mode?}" "${sum?}"
export LC_ALL=C
umask 077
new=${to%/*}/.belt-$$
trap 'rm -f "$new"' EXIT
trap 'exit 1' HUP INT PIPE TERM
rm -f "$new"
set -C
cat >"$new" && got=$(sha256sum <"$new") || exit 1
[ "${got%% *}" = "$sum" ] || { echo "${got%% *}"; exit 66; }
[ ! -d "$to" ] || { echo 'Is a directory' >&2; exit 1; }
sync "$new" 2>/dev/null # not every file system supports this
chmod "$mode" "$new" && mv -f "$new" "$to"
