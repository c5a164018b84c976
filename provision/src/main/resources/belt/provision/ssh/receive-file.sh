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
chmod "$mode" "$new" && mv -f "$new" "$to"
