#!/bin/sh
# Writes $content, which may be encoded in base64, to a file atomically.
: "${path?}" "${mode?}" "${encoded?}" "${content?}"
umask 077
name=${path##*/}
t=${path%"$name"}.$name.belt-$$
decode() { if [ "$encoded" = yes ]; then printf %s "$content" | base64 -d; else printf %s "$content"; fi; }
decode >"$t" && chmod "$mode" "$t" && mv -f "$t" "$path" || { c=$?; rm -f "$t"; exit $c; }
