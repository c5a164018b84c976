#!/bin/sh
# Usage: MARK
# Replaces the marked lines of authorized_keys with standard input.
set -eu
umask 077
mkdir -p "$HOME/.ssh"
touch "$HOME/.ssh/authorized_keys"
file=$(readlink -f "$HOME/.ssh/authorized_keys")
trap 'rm -f "$file.belt"' EXIT
grep -v -F -e "$1" "$file" >"$file.belt" || [ $? = 1 ]
cat >>"$file.belt"
sync "$file.belt" 2>/dev/null || true
mv -f "$file.belt" "$file"
! command -v restorecon >/dev/null || restorecon "$file" || true
