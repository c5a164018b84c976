#!/bin/sh
# Writes standard input to a file atomically.
: "${path?}" "${mode?}"
umask 077
t="$path".belt-$$
cat >"$t" && chmod "$mode" "$t" && mv -f "$t" "$path" || { c=$?; rm -f "$t"; exit $c; }
