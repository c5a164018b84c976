#!/bin/sh
# Adds an account to a system group, creating the group if needed.
: "${group?}" "${account?}"
set -e
grep -q "^$group:" /etc/group || groupadd --system "$group" 2>/dev/null || addgroup -S "$group"
usermod -aG "$group" "$account" 2>/dev/null || addgroup "$account" "$group"
