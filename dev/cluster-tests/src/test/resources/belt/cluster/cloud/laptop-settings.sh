#!/bin/sh
# Covers /etc with an overlay in which the resolver is on loopback and the test bed's authority is trusted. Runs only in the
# mount namespace of dev/isolated. laptop-settings.sh DIRECTORY CERTIFICATE INSTALLED-CERTIFICATE RESOLVER
set -eu
umask 022
mkdir "$1"
mount -t tmpfs settings "$1"
cd "$1"
mkdir upper work
mount -t overlay -o lowerdir=/etc,upperdir=upper,workdir=work settings /etc
cd /
umount -l "$1"

# These files can be symbolic links to files outside the overlay.
rm -f /etc/resolv.conf /etc/hosts /etc/nsswitch.conf /etc/ssl/certs/ca-certificates.crt
echo "nameserver $4" >/etc/resolv.conf
printf '%s\n' "127.0.0.1 localhost $(uname -n)" '::1 localhost' >/etc/hosts
printf '%s\n' 'passwd: files' 'group: files' 'shadow: files' 'hosts: files dns' >/etc/nsswitch.conf
cat "$2" >"$3"
cat "$2" >/etc/ssl/certs/ca-certificates.crt
