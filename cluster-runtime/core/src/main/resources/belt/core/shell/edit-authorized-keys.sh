#!/bin/sh
# Usage: FILE
# mode=add     repeats each line that has one of the $old keys (Base64) with the $new key, the same options and $mark.
# mode=remove  drops the $old keys, and marked keys that an abandoned rotation has left.
# mode=revoke  drops only the $old keys.
# mode=list    only prints "new" for each line with the $new key, and "old" for each that mode=remove would drop.
# The file is replaced by a rename, so a crash or a full disk locks nobody out.
: "${mode?}" "${old?}" "${new?}" "${mark?}"
set -eu
[ -r "$1" ] || exit 0
before=$(cat "$1")
after=$(printf '%s\n' "$before" | awk -v mode="$mode" -v old="$old" -v new="$new" -v mark="$mark" '
    BEGIN { count = split(old, keys, " ") }
    { lines[NR] = $0; present[$0] = 1 }
    END {
        for (n = 1; n <= NR; n++) {
            line = lines[n]
            key = ""
            for (i = 1; i <= count; i++) if (index(line, keys[i])) key = keys[i]
            stale = key != "" || ((mode == "remove" || mode == "list") && index(line, mark) && !index(line, new))
            if (mode == "list") {
                if (stale) print "old"
                else if (index(line, new) && line !~ /^[ \t]*#/) print "new"
                continue
            }
            if (mode == "add" || !stale) print line
            if (mode != "add" || key == "") continue
            options = substr(line, 1, index(line, key) - 1)
            sub(/[a-z0-9@.-]+[ \t]+$/, "", options)
            comment = substr(line, index(line, key) + length(key))
            sub(/\r$/, "", comment)
            copy = options new comment (index(comment, mark) ? "" : " " mark)
            if (!(copy in present)) print copy
            present[copy] = 1
        }
    }')
if [ "$mode" = list ]; then
    printf '%s\n' "$after"
    exit 0
fi
[ "$after" != "$before" ] || exit 0
copy=$(mktemp "$1.XXXXXX")
trap 'rm -f "$copy"' EXIT
printf '%s\n' "$after" >"$copy"
chmod --reference="$1" "$copy"
sync "$copy"
mv -f "$copy" "$1"
sync "$(dirname "$1")"
! command -v restorecon >/dev/null || restorecon "$1" || true
