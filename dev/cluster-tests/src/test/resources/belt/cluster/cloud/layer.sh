#!/bin/bash
# Runs a script in an empty directory, and packs the files that it creates. The same files give the same archive.
# layer.sh ARCHIVE SCRIPT [ARGUMENT…]
set -euo pipefail
umask 022
root=$(mktemp -d)
trap 'rm -rf "$root"' EXIT
chmod 755 "$root"
cd "$root"
bash -euo pipefail -c "$2" layer "${@:3}"
tar -c --sort=name --mtime=2026-01-01 --numeric-owner . | gzip -1n >"$1"
