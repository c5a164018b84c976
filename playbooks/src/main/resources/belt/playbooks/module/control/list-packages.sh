#!/bin/sh
# Prints source, name, version, release and architecture of each package.
if command -v dpkg-query >/dev/null; then
    dpkg-query -W -f 'apt ${Package} ${Version} - ${Architecture} ${db:Status-Status}\n' | sed -n 's/ installed$//p'
elif command -v rpm >/dev/null; then
    rpm -qa --qf 'rpm %{NAME} %{VERSION} %{RELEASE} %{ARCH}\n'
elif command -v apk >/dev/null; then
    apk list -I 2>/dev/null | sed -nE 's/^(.+)-([^-]+-r[0-9]+) ([^ ]+) .*/apk \1 \2 - \3/p'
elif command -v pacman >/dev/null; then
    pacman -Q | sed 's/^/pacman /; s/$/ - -/'
fi
