#!/bin/sh
# Usage: FILE...
# Prints the index and, optionally, the checksum of each file that matches $pattern.
: "${pattern?}" "${checksum?}"
index=-1
for file; do
    index=$((index + 1))
    [ -z "$pattern" ] || grep -qE -e "^($pattern)" "$file" || continue
    if [ "$checksum" = yes ]; then echo "$index $(sha1sum <"$file" | cut -d' ' -f1)"; else echo "$index "; fi
done
