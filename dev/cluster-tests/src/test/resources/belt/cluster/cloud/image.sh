#!/bin/sh
# Turns a copy of the local machines' base into a cloud's image: with cloud-init, without WireGuard. Runs in mount, pid
# and network namespaces of its own. image.sh BASE IMAGE APT-FOLDER APT-URL
set -eu
umask 022
cp -a --reflink=auto "$1" "$2"
cd "$2"
mount -t proc proc proc
mount --rbind /dev dev
mount --bind -o ro "$3" mnt
mkdir -p var/cache/debconf var/log/apt
printf '#!/bin/sh\nexit 101\n' >usr/sbin/policy-rc.d
chmod 755 usr/sbin/policy-rc.d
rm -f etc/apt/sources.list.d/*
echo 'deb [trusted=yes] file:/mnt ./' >etc/apt/sources.list
chroot . env -i PATH=/usr/sbin:/usr/bin LC_ALL=C DEBIAN_FRONTEND=noninteractive sh -ec '
    dpkg --purge wireguard-tools wireguard-go
    apt-get -q update
    apt-get -q -y -o Dpkg::Options::=--force-unsafe-io --no-install-recommends install cloud-init
    rm /var/lib/apt/lists/_mnt*
    systemctl unmask systemd-sysctl.service'
rm usr/sbin/policy-rc.d
echo "deb [trusted=yes] $4 ./" >etc/apt/sources.list

# as Ubuntu has it, the usual image of both clouds
printf 'net.ipv4.conf.%s.rp_filter = 2\n' all default >etc/sysctl.d/10-network-security.conf

# The seed is on the disk, the links are set up before the boot, and there is no block device to grow.
cat >etc/cloud/cloud.cfg.d/99-bed.cfg <<'END'
datasource_list: [ NoCloud ]
network: {config: disabled}
growpart: {mode: "off"}
resize_rootfs: false
locale: false
grub_dpkg: {enabled: false}
ssh_genkeytypes: [ed25519]
END
