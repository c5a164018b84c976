#!/bin/sh
# Upgrades all packages. Follows inspect-packages.sh.
: "${manager?}" "${release?}"
set -e
finish_interrupted
case $manager in apt-get | apk | pacman) refresh_lists ;; esac
upgrade_packages safe ${release:+"$release"}
