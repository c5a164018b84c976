#!/bin/sh
# Installs the controller, keeping the previous version.
: "${folder?}" "${digest?}" "${archive?}"
set -e
mkdir -p "$folder"
cd "$folder"
ls -t | tail -n +2 | grep -vx "$digest" | xargs -r rm -rf
rm -rf new
mkdir new
tar -x -f "$archive" -C new
rm "$archive"
touch new
sync
[ -d "$digest" ] || mv new "$digest"
rm -rf new
