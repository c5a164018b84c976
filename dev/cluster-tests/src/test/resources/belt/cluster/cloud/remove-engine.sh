#!/bin/sh
# Copies a cloud image and removes the engine and the other packages that belt installs. Runs in its own mount, pid and
# network namespaces. remove-engine.sh IMAGE COPY
set -eu
cp -a --reflink=auto "$1" "$2"
cd "$2"
mount -t proc proc proc
mount --rbind /dev dev
printf '#!/bin/sh\nexit 101\n' >usr/sbin/policy-rc.d
chmod 755 usr/sbin/policy-rc.d
chroot . env -i PATH=/usr/sbin:/usr/bin LC_ALL=C DEBIAN_FRONTEND=noninteractive \
    dpkg --purge docker.io docker-cli docker-buildx containerd runc iptables nftables dnsmasq-base
rm usr/sbin/policy-rc.d
mkdir -p etc/dpkg/dpkg.cfg.d
echo force-unsafe-io >etc/dpkg/dpkg.cfg.d/unsynced
