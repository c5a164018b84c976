#!/bin/sh
# Usage: [COMMENT]
# Generates an SSH key pair. Follows locate-key.sh.
: "${account?}" "${f?}" "${type?}" "${bits?}"
set -e

d=$(dirname "$f")
[ -d "$d" ] || install -d -m 700 -o "$account" -g "$(id -gn "$account")" "$d"
ssh-keygen -q -N '' -t "$type" ${bits:+-b "$bits"} -C "${1-ansible-generated on $(hostname)}" -f "$f"
chown "$account": "$f" "$f.pub"
