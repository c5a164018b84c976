#!/bin/sh
# Runs the script $edit on the authorized_keys files of all accounts. Cloud images install a key for several accounts.
# It runs as the file's owner, so that a user cannot redirect root's writes.
: "${edit?}"
set -eu
PATH=$PATH:/usr/sbin:/sbin
{ getent passwd; getent passwd "${SUDO_USER:-root}"; } | cut -d: -f6 | sort -u | while IFS= read -r home; do
    for file in "$home/.ssh/authorized_keys" "$home/.ssh/authorized_keys2"; do
        [ -f "$file" ] || continue
        file=$(readlink -f "$file")
        chroot --userspec="$(stat -c %u:%g "$file")" / sh -c "$edit" sh "$file" </dev/null
    done
done
