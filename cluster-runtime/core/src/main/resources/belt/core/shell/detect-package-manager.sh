#!/bin/sh
# Sets $manager. On SUSE, other package managers can be installed next to zypper.
# shellcheck disable=SC2034 # the script that follows uses it
manager=$(
    candidates='apt-get dnf yum zypper apk pacman'
    if grep -qs '^ID.*suse\|^ID.*sles' /etc/os-release; then candidates=zypper; fi
    for candidate in $candidates; do
        if command -v "$candidate" >/dev/null; then echo "$candidate" && break; fi
    done
)
