#!/bin/sh
# Usage: [STAT_OPTION...]
# Prints the status, checksum, link targets and accessibility of a path.
: "${path?}" "${checksum?}"
[ -e "$path" ] || [ -L "$path" ] || exit 0
stat "$@" -c '%a %s %u %g %U %G %X %Y %Z %i %h %F' "$path"
[ "$checksum" = yes ] && [ -f "$path" ] && sha1sum <"$path" | cut -d' ' -f1 || echo
readlink "$path" || echo
readlink -f "$path" || echo
for t in r w x; do test "-$t" "$path" && printf %s "$t" || printf -; done
