#!/bin/sh
# Puts an archive among those of upgrades, if one of the arguments is a copy of it. Fails if none is.
: "${directory?}" "${sha256?}"
[ -d "$directory" ] || mkdir -m 700 "$directory"
file=$directory/$sha256
for copy in "$file" "$@"; do
    if [ -f "$copy" ] && echo "$sha256  $copy" | sha256sum -c >/dev/null 2>&1; then
        [ "$copy" = "$file" ] || ln -f "$copy" "$file" 2>/dev/null || { cp "$copy" "$file.part" && mv "$file.part" "$file"; } || exit
        # beltd deletes old archives that no upgrade names
        touch "$file" && sync "$file" "$directory"
        exit
    fi
done
exit 1
