#!/bin/sh
# Restores the build that another build of the same version has replaced.
: "${replaced?}" "${installed?}"
set -e
test -d "$replaced"
rm -f "$installed/.sha256"
rm -rf "$installed"
mv "$replaced" "$installed"
