#!/bin/sh
# Installs a node bundle. The archive's file .copies lists the files to copy or patch from an installed version.
# A daemon that upgrades itself sets $running to its own directory. The archive is then kept, and all other bundles are removed.
: "${bundles?}" "${version?}" "${archive?}" "${runtime?}" "${sha256?}" "${running?}"
set -e
cd "$bundles"
# The node itself and an operator may both be installing, and this script can outlive the daemon that started it.
exec 9<.
! command -v flock >/dev/null || flock 9
if [ -n "$running" ]; then
    if [ "$(readlink -f current)" != "$(readlink -f "$running")" ]; then
        echo "another beltd than the running one was installed meanwhile" >&2
        exit 1
    fi
    [ "$(cat "$version/.sha256" 2>/dev/null)" != "$sha256" ] || exit 0
    rm -rf .new-* .old-*
    # An installation over SSH writes .fallback first, and may not have linked its bundle yet.
    if [ -z "$(find .fallback -mmin -5 2>/dev/null)" ]; then
        for other in *; do
            if [ "$other" != "$running" ] && [ ! -L "$other" ] && [ -s "$other/.sha256" ]; then
                mv -- "$other" ".old-$other" # so that none is left half deleted under its own name
                sync .
                rm -rf ".old-$other"
            fi
        done
    fi
fi
rm -rf ".new-$version" ".old-$version"
trap 'rm -rf ".new-$version"; [ -n "$running" ] || rm -f "$archive"' EXIT # also on a full disk
mkdir -m 755 ".new-$version"
tar -xzf "$archive" -C ".new-$version" --no-same-owner
touch ".new-$version/.copies"
while read -r time mode from to digest ranges; do
    if [ -z "$digest" ]; then
        cp "$from" ".new-$version/$to"
    else
        for range in $ranges; do
            case $range in +*) file=.new-$version/$to.added ;; *) file=$from ;; esac
            range=${range#+}
            tail -c "+${range%:*}" "$file" 2>/dev/null | head -c "${range#*:}"
        done >".new-$version/$to"
        rm ".new-$version/$to.added"
        echo "$digest  .new-$version/$to" | sha256sum -c >/dev/null
    fi
    chmod "$mode" ".new-$version/$to"
    touch -d "@$time" ".new-$version/$to" # the class cache compares it
done <".new-$version/.copies"
rm ".new-$version/.copies"
if [ ! -x ".new-$version/bin/beltd" ]; then
    echo "the archive has no bin/beltd" >&2
    exit 1
fi
[ -z "$runtime" ] || { rm -rf ".new-$version/runtime" && ln -s "$runtime" ".new-$version/runtime"; }
echo "$sha256" >".new-$version/.sha256"
# Otherwise a power loss can leave truncated files in place of the working version.
find ".new-$version" ! -type l -exec sync {} +
# Keeps the last build that is known to work, unless an interrupted run has done so.
if [ "$(cat .fallback 2>/dev/null)" = "$version" ] && [ -e "$version" ] && [ ! -e .replaced ]; then
    mv "$version" .replaced
fi
[ ! -e "$version" ] || mv "$version" ".old-$version"
mv ".new-$version" "$version"
sync .
rm -rf ".old-$version" "$archive.part" # what a broken transfer leaves
# SELinux lets systemd start only what is labelled as a program
! command -v restorecon >/dev/null || restorecon -R "$version"
