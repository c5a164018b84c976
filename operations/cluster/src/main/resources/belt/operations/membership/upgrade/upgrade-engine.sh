#!/bin/sh
# Upgrades the engine's packages; exits with 9 if none is newer. Follows inspect-packages.sh.
# shellcheck disable=SC2086 # package lists are split into words
: "${manager?}" "${engine?}" "${parts?}" "${release?}"
set -e
[ -n "$engine" ] || { echo "no Docker package is installed" >&2; exit 1; }
before=$(installed $parts)
case $manager in
    apt-get) finish_interrupted; refresh_lists; change_packages install --only-upgrade $parts ;;
    zypper) change_packages update $parts ;;
    dnf | yum) change_packages $release upgrade $parts ;;
    apk) change_packages upgrade -U $parts ;;
    pacman) echo "Arch upgrades all packages together: belt node upgrade --system" >&2; exit 1 ;;
esac
[ "$before" != "$(installed $parts)" ] || exit 9
