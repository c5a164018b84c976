#!/bin/sh
# Unpacks Docker Engine, buildx and containerd from a newer Debian suite into FOLDER/root, and lists their versions in
# FOLDER/versions. It uses the mirror and the settings of this host's apt, which verifies the archive's signature.
# Nothing is installed on the host. A folder that exists is complete. current-engine.sh FOLDER SUITE
set -eu
umask 022
folder=$1 suite=$2

mkdir -p "${folder%/*}"
chmod 700 "${folder%/*}"
exec 9>"$folder.lock"
flock 9
! grep -qs ^docker-buildx "$folder/versions" || exit 0

new=$folder.new
work=$(mktemp -d)
trap 'rm -rf "$work" "$new"' EXIT
rm -rf "$new"
mkdir -p "$new/root/usr/bin" "$new/root/usr/sbin" "$new/root/usr/libexec/docker/cli-plugins" "$new/root/etc/docker"
mkdir -p "$work/lists/partial" "$work/cache" "$work/empty" "$work/packages"
# apt downloads as an unprivileged user
chmod 755 "$work"
chown _apt "$work/packages"

# shellcheck disable=SC2016
mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Created-By: Packages' 'Origin: Debian' 'Label: Debian' | head -n 1)
keyring=/usr/share/keyrings/debian-archive-keyring.gpg
if [ ! -e "$keyring" ]; then
    echo "$keyring is missing: install the package debian-archive-keyring" >&2
    exit 1
fi
echo "deb [signed-by=$keyring target=Packages] ${mirror:-http://deb.debian.org/debian} $suite main" >"$work/sources.list"
printf '#clear APT::Update::%s;\n' Pre-Invoke Post-Invoke Post-Invoke-Success >"$work/apt.conf"
private_apt() {
    apt-get -q -c "$work/apt.conf" -o Acquire::Retries=3 -o "Dir::Etc::SourceList=$work/sources.list" \
        -o "Dir::Etc::SourceParts=$work/empty" -o "Dir::Etc::PreferencesParts=$work/empty" -o Dir::Etc::Preferences=/dev/null \
        -o "Dir::State::Lists=$work/lists" -o Dir::State::Status=/dev/null -o "Dir::Cache=$work/cache" \
        -o APT::Default-Release= -o Acquire::AllowInsecureRepositories=false -o APT::Get::AllowUnauthenticated=false "$@"
}

cd "$work/packages"
private_apt -o APT::Update::Error-Mode=any update
# runc stays the host's: the newer one needs a newer C library
private_apt download docker.io docker-cli docker-buildx containerd
for package in *.deb; do
    dpkg-deb --extract "$package" "$work/files"
    dpkg-deb --show "$package" >>"$new/versions"
done
for program in sbin/dockerd sbin/docker-proxy bin/docker bin/containerd bin/containerd-shim-runc-v2 libexec/docker/cli-plugins/docker-buildx; do
    cp "$(find "$work/files" -type f -perm -100 -path '*/usr/*' -name "${program##*/}" | head -n 1)" "$new/root/usr/$program"
    if ldd "$new/root/usr/$program" 2>&1 | grep 'not found' >&2; then
        echo "${program##*/} from Debian $suite needs newer libraries than this host has" >&2
        exit 1
    fi
done
echo '{"features": {"containerd-snapshotter": true}}' >"$new/root/etc/docker/daemon.json"
find "$new" -exec sync {} +
rm -rf "$folder"
mv "$new" "$folder"
