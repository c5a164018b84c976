#!/bin/sh
# Installs the extra modules of the running kernel. Follows packages.sh.
install_packages default "kernel-modules-extra-$(uname -r)" && exit 0
echo 'if the source no longer has this version: dnf -y install kernel-modules-extra, dnf -y upgrade, then reboot'
exit 1
