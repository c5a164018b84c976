#!/bin/sh
# Finds the engine's packages, for the script that follows.
# shellcheck disable=SC2034,SC2086 # later scripts use the variables; package lists are split into words
: "${manager?}"
export LC_ALL=C
[ -n "$manager" ] || { echo "this system has none of apt-get, zypper, dnf, yum, apk and pacman" >&2; exit 1; }
export ZYPP_LOCK_TIMEOUT=600
installed() { # prints those of the packages that are, each with its version
    for p; do
        case $manager in
            apt-get) dpkg-query -W -f '${db:Status-Status} ${Package} ${Version}\n' $p | sed -n 's/^installed //p' ;;
            zypper | dnf | yum) ! rpm -q $p >/dev/null || rpm -q --qf '%{NAME} %{VERSION}-%{RELEASE}\n' $p ;;
            apk) apk info -e -v $p | sed "s/^$p-/$p /" ;;
            pacman) pacman -Q $p || : ;;
        esac 2>/dev/null
    done
}
engine=$(installed docker-ce docker.io moby-engine docker | awk '{ print $1; exit }')
parts=
[ -z "$engine" ] || parts=$(installed $engine docker-engine docker-cli docker-ce-cli moby-cli \
    containerd containerd.io moby-containerd runc moby-runc | awk '{ print $1 }')
[ $manager != apt-get ] || parts=$(echo "$parts" | grep -vxF "$(apt-mark showhold)")
# Amazon Linux sees only the packages of its image's release, unless its owner has chosen another one
release=
if [ $manager = dnf ] && [ ! -s /etc/dnf/vars/releasever ]; then
    case $(installed system-release) in *.amzn20*) release=--releasever=latest ;; esac
fi
needs_reboot() {
    [ ! -e /run/reboot-required ] || return 0
    running=$(uname -r)
    case $manager in
        zypper)
            zypper -q needs-rebooting >/dev/null 2>&1
            [ $? = 102 ]
            return ;;
        dnf | yum)
            if command -v needs-restarting >/dev/null; then
                needs-restarting -r >/dev/null 2>&1 || return 0
            fi ;;
        apk | pacman) # they remove the modules of the old kernel
            [ -n "$(ls /lib/modules 2>/dev/null)" ] && [ ! -d "/lib/modules/$running" ]
            return ;;
    esac
    newest=$(ls /boot 2>/dev/null | sed -n 's/^vmlinuz-\([0-9]\)/\1/p' | sort -V | tail -n 1)
    [ -e "/boot/vmlinuz-$running" ] && [ "$newest" != "$running" ]
}
