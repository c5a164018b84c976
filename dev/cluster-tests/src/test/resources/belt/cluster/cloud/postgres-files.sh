#!/bin/bash
# Copies this host's PostgreSQL client or server, with its libraries, to the working directory.
# postgres-files.sh client | server ENTRYPOINT-TEXT
bin=$(printf '%s\n' /usr/lib/postgresql/*/bin | sort -V | tail -n 1)
mkdir -p usr/bin
if [[ $1 = client ]]; then
    programs=("$bin/psql")
    ln -s "$bin/psql" usr/bin
else
    programs=("$bin"/{postgres,initdb} "${bin%/bin}"/lib/{plpgsql,dict_snowball}.so)
    ln -s "$bin"/{postgres,initdb} usr/bin
    tar -ch -C / --exclude=man usr/share/postgresql usr/share/zoneinfo/UTC | tar -x
    install -d -o 70 -m 700 var/lib/postgresql/data
    mkdir etc
    printf '%s\n' root:x:0:0::/:/bin/sh postgres:x:70:70::/tmp:/bin/sh >etc/passwd
    printf '%s\n' "$2" >entrypoint.sh
fi
mapfile -t libraries < <(ldd "${programs[@]}" | grep -o '/[^ ]* (' | cut -d' ' -f1 | sort -u)
cp -L --parents "${programs[@]}" "${libraries[@]}" .
