#!/bin/sh
# Installs Debian in a folder, from the mirror and through the proxy that this host's apt uses. A folder that exists is
# complete; it is made again if other packages are wanted. debian.sh FOLDER SUITE PACKAGE…
set -eu
umask 022
root=$1 suite=$2
shift 2
wanted="$suite $*"

# The parent is closed to other users, since the system has set-user-id programs.
mkdir -p "${root%/*}"
chmod 700 "${root%/*}"
exec 9>"$root.lock"
flock 9
[ "$(cat "$root/.wanted" 2>/dev/null)" != "$wanted" ] || exit 0

new=$root.new
rm -rf --one-file-system "$root.old" "$new"
mkdir -p "$new/etc/apt/apt.conf.d" "$new/etc/dpkg/dpkg.cfg.d"
settings=$new/etc/apt/apt.conf.d/90host unsynced=$new/etc/dpkg/dpkg.cfg.d/unsynced
echo force-unsafe-io >"$unsynced"

mirror=
if command -v apt-get >/dev/null; then
    # shellcheck disable=SC2016
    mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Created-By: Packages' 'Origin: Debian' 'Label: Debian' |
        grep -m 1 -E '^https?:' || true)
    apt-config dump Acquire | grep -E '^Acquire::(http|https|Check-[A-Za-z-]*)(::[^ ]*)? "[^"]' >"$settings" || true
    eval "$(apt-config shell http_proxy Acquire::http::Proxy https_proxy Acquire::https::Proxy)"
    export http_proxy https_proxy
fi

# What the installation mounts and starts ends with it.
apart() { unshare --mount --pid --fork --kill-child "$@"; }

# Without dpkg, debootstrap cannot detect the architecture.
case $(uname -m) in
x86_64) arch=amd64 ;;
aarch64) arch=arm64 ;;
*) arch= ;;
esac
apart debootstrap ${arch:+"--arch=$arch"} --variant=minbase "$suite" "$new" ${mirror:+"$mirror"}
printf '#!/bin/sh\nexit 101\n' >"$new/usr/sbin/policy-rc.d"
chmod 755 "$new/usr/sbin/policy-rc.d"
apart --mount-proc="$new/proc" chroot "$new" env -u TMPDIR LC_ALL=C DEBIAN_FRONTEND=noninteractive INITRD=No \
    PATH=/usr/sbin:/usr/bin sh -ec '
    apt-get -q -o Acquire::Retries=3 update
    apt-get -q -o Acquire::Retries=3 -y --no-install-recommends install "$@"
    apt-get clean' install "$@"
rm -rf "$new/usr/sbin/policy-rc.d" "$settings" "$unsynced" "$new"/var/lib/apt/lists/* "$new"/etc/ssh/ssh_host_*
sync -f "$new"
echo "$wanted" >"$new/.wanted"
[ ! -e "$root" ] || mv "$root" "$root.old"
mv "$new" "$root"
rm -rf --one-file-system "$root.old"
