#!/bin/sh
# Packs this host's HAProxy: as haproxy.tar, the root of an image with a shell, and as the package source haproxy-source,
# from which a machine without a network can install it.
set -eu
libraries=$(ldd /usr/sbin/haproxy | grep -o '=> /[^ ]*' | cut -c4-)
mkdir -p root/bin package/DEBIAN package/usr/lib package/usr/sbin haproxy-source
cp /bin/busybox /usr/sbin/haproxy root/bin
for name in sh wget nc cat; do ln -s busybox root/bin/$name; done
# shellcheck disable=SC2086
cp -L --parents $libraries /lib*/ld-linux* root
tar -c -C root . >haproxy.tar

cp /usr/sbin/haproxy package/usr/sbin
# shellcheck disable=SC2086
cp -L $libraries package/usr/lib # the machine's own come first
printf 'Package: haproxy\nVersion: 1\nArchitecture: all\nMaintainer: none\nDescription: HAProxy\n' >package/DEBIAN/control
dpkg-deb -Znone --build package haproxy-source/haproxy.deb >/dev/null
cd haproxy-source
cat ../package/DEBIAN/control >Packages
printf 'Filename: ./haproxy.deb\nSize: %s\nSHA256: %s\n' "$(stat -c %s haproxy.deb)" "$(sha256sum <haproxy.deb | cut -c-64)" >>Packages
