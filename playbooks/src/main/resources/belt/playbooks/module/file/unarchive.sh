#!/bin/sh
# Usage: [TAR_OPTION...]
# Extracts an archive unless its files are current. Follows set-permissions.sh.
# shellcheck disable=SC2030,SC2031 # the loop has its own $changed
: "${src?}" "${dest?}" "${origin?}" "${ignored?}" "${list_option?}" "${mode?}" "${owner?}"
t=$src
if [ "$origin" != node ]; then
    t=$(mktemp)
    trap 'rm -f "$t"' EXIT
fi
if [ "$origin" = input ]; then
    cat >"$t"
elif [ "$origin" = url ]; then
    command -v curl >/dev/null || { echo 'the node has no curl: install it with package' >&2; exit 1; }
    curl -fsSL -m 600 -o "$t" "$src"
fi
# Like tar, strips leading slashes and skips names that leave the destination.
inside() { sed 's|^/*||' | grep -Ev '^$|(^|/)[.][.](/|$)'; }
names=$(tar -tf "$t" "$@" ${list_option:+"$list_option"})
if ! seen=$(LC_ALL=C tar -df "$t" -C "$dest" "$@" 2>&1) &&
    { [ -z "$seen" ] || echo "$seen" | grep -Evq "$ignored"; }
then
    tar -xf "$t" -C "$dest" "$@"
    changed=yes
fi
cd "$dest" || exit
if [ -n "$mode$owner" ]; then
    touched=$(echo "$names" | inside | while read -r d; do
        # a link may lead out of dest
        if [ -L "$d" ]; then [ -z "$owner" ] || chown -h "$owner" "$d"; continue; fi
        changed=no
        set_permissions "$d"
        [ "$changed" = no ] || echo "$d"
    done)
    [ -z "$touched" ] || changed=yes
fi
echo "changed=$changed"
