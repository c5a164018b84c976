#!/bin/sh
# Installs a node bundle. The archive's file .copies lists the files to copy or patch from an installed version.
: "${bundles?}" "${version?}" "${archive?}" "${runtime?}" "${sha256?}"
set -e
cd "$bundles"
# The node itself and an operator may both be installing.
exec 9<.
! command -v flock >/dev/null || flock 9
rm -rf ".new-$version" ".old-$version"
trap 'rm -rf ".new-$version" "$archive"' EXIT # also on a full disk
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
