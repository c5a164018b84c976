#!/bin/sh
# Copies a Debian 13 image and replaces sudo and the GNU coreutils with their Rust implementations. Runs in its own mount, pid
# and network namespaces. rust-tools.sh IMAGE COPY APT-FOLDER
set -eu
cp -a --reflink=auto "$1" "$2"
cd "$2"
mount -t proc proc proc
mount --rbind /dev dev
mount --bind -o ro "$3" mnt
chroot . env -i PATH=/usr/sbin:/usr/bin LC_ALL=C DEBIAN_FRONTEND=noninteractive sh -e <<'END'
echo 'deb [trusted=yes] file:/mnt ./' >/tmp/local.list
apt-get -q -o Dir::Etc::SourceList=/tmp/local.list update
apt-get -q -o Dir::Etc::SourceList=/tmp/local.list -y --no-remove --no-install-recommends install sudo-rs rust-coreutils </dev/null
rm /tmp/local.list /var/lib/apt/lists/_mnt*
chmod u+s /usr/lib/cargo/bin/sudo
ln -sf sudo-rs /usr/bin/sudo
for program in $(dpkg -L coreutils | grep 'bin/.'); do
    [ ! -e "/usr/lib/cargo/bin/coreutils/${program##*/}" ] || ln -sf /usr/bin/coreutils "$program"
done
END
