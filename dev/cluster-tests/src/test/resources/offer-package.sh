#!/bin/sh
# On a machine: packs an installed package anew with a higher version and changed configuration files, and offers it in
# the machine's only package source. offer-package.sh NAME
set -eu
name=$1 source=/srv/packages tree=/srv/tree
rm -rf $tree /etc/apt/sources.list.d/*
mkdir -p $tree/DEBIAN $source
dpkg -L "$name" | grep -vxE '/(bin|lib|sbin)' | tar -c --no-recursion --ignore-failed-read -T - 2>/dev/null | tar -x -C $tree
for part in preinst postinst prerm postrm conffiles; do
    [ ! -e "/var/lib/dpkg/info/$name.$part" ] || cp "/var/lib/dpkg/info/$name.$part" $tree/DEBIAN/$part
done
[ ! -d $tree/etc ] || find $tree/etc -type f -exec sed -i '$a # newer' {} +
dpkg -s "$name" | grep -E '^(Package|Version|Architecture|Maintainer|Depends|Description):' |
    sed '/^Version:/s/$/+newer/' >$tree/DEBIAN/control
cd $source
dpkg-deb -Znone --build $tree "$name.deb"
{
    cat $tree/DEBIAN/control
    printf 'Filename: ./%s\nSize: %s\nSHA256: %s\n\n' "$name.deb" "$(stat -c %s "$name.deb")" "$(sha256sum <"$name.deb" | cut -c-64)"
} >>Packages
echo "deb [trusted=yes] file:$source ./" >/etc/apt/sources.list
