#!/bin/sh
# Unpacks a package from this host's apt sources, and all its dependencies, into DIRECTORY/packages/NAME. Optional packages
# are added if the sources have them. Nothing is installed, and apt's own state does not change.
# unpack-packages.sh DIRECTORY RELEASE PACKAGE [OPTIONAL...]
set -eu
umask 022
directory=$1 release=$2 package=$3
shift 3
set -- "$@" usr-is-merged # apt would otherwise choose usrmerge, which needs all of Perl

# The parent is closed to other users, since packages have set-user-id programs.
mkdir -p "${directory%/*}"
chmod 700 "${directory%/*}"
exec 9>"$directory.lock"
flock 9
[ "$(cat "$directory/release" 2>/dev/null)" != "$release" ] || exit 0

new=$directory.new
work=$(mktemp -d /var/tmp/belt-packages.XXXXXX)
trap 'rm -rf "$work" "$new"' EXIT
rm -rf "$new"
mkdir -p "$new/packages" "$work/lists/partial" "$work/archives/partial"
chmod 755 "$work" # apt downloads as an unprivileged user
chown _apt "$work/archives"
cd "$work/archives"
touch "$work/status"
# With an empty status, apt sees no installed package that could conflict.
cat >"$work/apt.conf" <<X
#clear APT::Update;
#clear APT::Install;
#clear AptCli::Hooks;
Dir::State::status "$work/status";
Dir::State::extended_states "$work/extended_states";
Dir::Cache "$work";
Dir::Log "$work";
Dir::Cache::pkgcache "$work/pkgcache.bin";
Acquire::Retries "1";
Acquire::Languages "none";
X

download() {
    for optional; do
        shift
        if apt-cache -c "$work/apt.conf" show "$optional" 2>/dev/null | grep -qx "Package: $optional"; then
            set -- "$@" "$optional"
        fi
    done
    apt-get -c "$work/apt.conf" -qq --simulate --no-install-recommends install "$package" "$@" >"$work/plan" || return
    # Unlike install --download-only, this also copies packages from a file: source.
    awk '$1 == "Inst" { print $2 "=" substr($3, 2) }' "$work/plan" | xargs apt-get -c "$work/apt.conf" -qq download
}

if ! download "$@" 2>/dev/null; then
    # The host's package lists are missing or outdated. An unrelated source may fail to update.
    echo "Dir::State::lists \"$work/lists\";" >>"$work/apt.conf"
    rm -f "$work"/archives/*.deb
    apt-get -c "$work/apt.conf" -qq update || :
    download "$@"
fi
for archive in "$work"/archives/*.deb; do
    dpkg-deb --extract "$archive" "$new/packages/$(dpkg-deb --field "$archive" Package)"
    dpkg-deb --show "$archive" >>"$new/versions"
done
rm -rf "$new"/packages/*/usr/share/doc "$new"/packages/*/usr/share/man "$new"/packages/*/usr/share/locale
echo "$release" >"$new/release"
sync -f "$new"
rm -rf "$directory"
mv "$new" "$directory"
