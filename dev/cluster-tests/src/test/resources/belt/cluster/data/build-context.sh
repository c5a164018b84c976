#!/bin/bash
# Writes the build context ./image: this host's PostgreSQL and Python with their libraries, BusyBox and the workloads.
set -euo pipefail
here=${0%/*}
bin=$(printf '%s\n' /usr/lib/postgresql/*/bin | sort -V | tail -n 1)
python=/usr/lib/$(basename "$(readlink -f /usr/bin/python3)")
ln -s "$bin" postgres-bin

mkdir -p image root/{bin,etc,data,wal,tmp,www}
chmod 1777 root/tmp
chown 70 root/{data,wal}
cp /bin/busybox root/bin
for name in sh sleep httpd; do ln -s busybox "root/bin/$name"; done
echo 'app:x:70:70::/tmp:/bin/sh' >root/etc/passwd
echo ok >root/www/index.html
cp "$here"/{workload.sh,writer.py} root
programs=("$bin"/{postgres,initdb} "${bin%/bin}"/lib/{plpgsql,dict_snowball,amcheck}.so /usr/bin/python3 "$python"/lib-dynload/{mmap,_sqlite3}.*)
mapfile -t libraries < <(ldd "${programs[@]}" | grep -o '=> /[^ ]*' | cut -c4- | sort -u)
cp -rL --parents "${programs[@]}" "${libraries[@]}" /lib*/ld-linux* /usr/share/postgresql /usr/share/zoneinfo/UTC \
    "$python"/{{os,abc,functools,keyword,operator,reprlib,types}.py,collections,encodings} root
tar -c -C root --exclude=man . >image/root.tar
rm -r root
printf '%s\n' 'FROM scratch' 'ADD root.tar /' "ENV PATH=$bin:/usr/bin:/bin" >image/Dockerfile
