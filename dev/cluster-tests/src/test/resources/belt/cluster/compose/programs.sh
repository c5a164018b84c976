#!/bin/bash
# Downloads Debian's servers and interpreters with this host's apt, and writes two layers into DIRECTORY: base.tar (BusyBox,
# Python, nginx, Redis, psql) and servers.tar (PostgreSQL, MariaDB, PHP-FPM, Node). Installs nothing. programs.sh DIRECTORY
set -euo pipefail
umask 022
cache=$1
! cmp -s "$0" "$cache/programs.sh" || exit 0
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
chmod 755 "$work"
cd "$work"
mkdir -p {archives,lists}/partial {all,base,servers}/usr/{bin,sbin,lib,lib64}
for directory in {all,base,servers}/{bin,sbin,lib,lib64}; do ln -s "usr/${directory#*/}" "$directory"; done
# The cluster tests do not see this host's package lists.
apt=(apt-get -qq -y -o "Dir::State=$work" -o "Dir::State::lists=$work/lists" -o Dir::State::Status=/dev/null -o "Dir::Cache=$work"
    -o Debug::NoLocking=1 -o Acquire::Retries=3)
"${apt[@]}" update || true # a source that has none of the packages may fail
"${apt[@]}" --download-only --no-install-recommends \
    install busybox-static util-linux python3 nginx redis-server postgresql mariadb-server php-fpm php-mysql nodejs
for package in archives/*.deb; do
    case ${package#*/} in libllvm* | libz3* | *perl* | locales* | libc-l10n* | systemd*) continue ;; esac
    dpkg-deb --fsys-tarfile "$package" | tar -x -C all --keep-directory-symlink
done
cd all

# copy LAYER PROGRAM...: the programs, and those of their libraries that the base layer lacks
copy() {
    local layer=$1 program library loader=(usr/lib/*/ld-linux*)
    for program in "${@:2}"; do
        cp -L --parents "$program" "../$layer"
        for library in $(chroot . "/${loader[0]}" --list "/$program" | grep -oP '(=> |^\s)/\K\S+'); do
            [[ ! -e ../base/$library ]] || continue
            install -D ".$(chroot . /bin/busybox realpath "/$library")" "../$layer/$library"
        done
    done
}
copy base usr/bin/{python3,redis-server,redis-cli,setpriv} usr/sbin/nginx usr/lib/postgresql/*/bin/{psql,pg_isready}
cp -a --parents usr/bin/busybox usr/lib/python3.* ../base
copy servers usr/lib/postgresql/*/{bin/{postgres,initdb,pg_ctl},lib/{plpgsql,dict_snowball}.so} usr/sbin/{mariadbd,php-fpm*.*} \
    usr/bin/{node,mariadb-admin} usr/lib/php/*/{mysqlnd,mysqli}.so
cp -a --parents usr/share/{postgresql,nodejs,zoneinfo/{UTC,Etc}} usr/share/m*/{english,charsets} ../servers

cd ../base
mkdir -p etc tmp run root usr/local/bin var/{lib,log}/nginx
chmod 1777 tmp
chroot . /bin/busybox --install -s /usr/bin
chroot . /usr/bin/python3 -c 'import http.server, concurrent.futures, subprocess, urllib.request, encodings.idna'
for account in root:0 www-data:33 postgres:70 mysql:998 redis:999 app:1000 nobody:65534; do
    echo "${account%:*}:x:${account#*:}:${account#*:}::/tmp:/bin/sh" >>etc/passwd
    echo "${account%:*}:x:${account#*:}:" >>etc/group
done
mv ../servers/usr/sbin/php-fpm* ../servers/usr/sbin/php-fpm
for layer in base servers; do
    cd "../$layer"
    for program in usr/lib/postgresql/*/bin/*; do ln -s "/$program" usr/bin; done
    tar -cf "$cache/$layer.tar" --exclude=man .
done
cp "$0" "$cache/programs.sh"
