#!/bin/sh
# Usage: DIRECTORY...
# Prints the time, then the status of each entry.
: "${follow?}" "${depth?}"
date +%s
for p in "$@"; do
if [ -d "$p" ]; then
find ${follow:+-L} "$p/" -mindepth 1 ${depth:+-maxdepth "$depth"} -exec stat -c '%a %s %u %g %U %G %X %Y %Z %i %h %F %n' {} + 2>/dev/null
else echo "!$p"; fi
done
