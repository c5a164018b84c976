#!/bin/sh
# Runs firewall commands and reports whether they changed anything.
: "${commands?}" "${always_changed?}"
command -v ufw >/dev/null || { echo 'the node has no ufw: install it with package' >&2; exit 1; }
export LC_ALL=C
look() { ufw status verbose; cat /etc/ufw/user.rules /etc/ufw/user6.rules 2>/dev/null; }
before=$(look)
{
    eval "$commands"
} >&2 || exit
if [ "$always_changed" = no ] && [ "$before" = "$(look)" ]; then echo changed=no; else echo changed=yes; fi
