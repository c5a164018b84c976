#!/bin/sh
# Installs restic with the node's package manager.
has() { command -v "$1" >/dev/null; }
if has restic; then
    exit 0
elif has zypper; then
    ZYPP_LOCK_TIMEOUT=600 zypper -n -q install --no-recommends restic
elif has apt-get; then
    export DEBIAN_FRONTEND=noninteractive
    install_package() { apt-get -q -y -o DPkg::Lock::Timeout=600 --no-install-recommends install restic; }
    dpkg --configure -a
    install_package || { apt-get -q update; install_package; }
elif has dnf; then
    dnf -y -q install restic
elif has yum; then
    yum -y -q install restic
elif has apk; then
    apk add -q -U --wait 600 restic
elif has pacman; then
    pacman -S --noconfirm --needed restic
else
    echo "no supported package manager was found" >&2
fi
has restic
