#!/bin/sh
# The first process of a workload's container. workload.sh db|mapped|journal|sqlite
if [ "$1" = db ]; then
    export PGDATA=/data/pg
    # like the official image, it initializes an empty volume without complaint
    [ -e $PGDATA/PG_VERSION ] || initdb --no-sync --no-locale --data-checksums --wal-segsize=1 --waldir=/wal/pg || exit
    postgres -k /tmp -c listen_addresses= -c shared_buffers=8MB -c min_wal_size=2MB -c max_wal_size=4MB -c jit=off &
else
    python3 -IS /writer.py "$1" &
fi
server=$!
# It keeps writing for a moment after the signal, so that a replacement that starts too early overlaps with it.
trap 'sleep 0.5; kill -INT $server; wait $server; exit' TERM
wait $server
