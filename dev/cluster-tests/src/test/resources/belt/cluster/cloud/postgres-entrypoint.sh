#!/bin/sh
# Initializes an empty data directory with POSTGRES_PASSWORD, and runs the server.
set -eu
if [ ! -e "$PGDATA/PG_VERSION" ]; then
    echo "$POSTGRES_PASSWORD" | initdb --no-sync --no-locale --wal-segsize=1 --pwfile=/dev/stdin
    echo 'host all all all scram-sha-256' >>"$PGDATA/pg_hba.conf"
fi
exec postgres -k /tmp -c 'listen_addresses=*' -c shared_buffers=8MB -c jit=off
