#!/bin/sh
# Initializes the data directory of a database on its first start, and runs the server as its own user.
set -eu
case $1 in
postgres) user=postgres data=$PGDATA ;;
mariadbd) user=mysql data=/var/lib/mysql ;;
redis-server) user=redis data=/var/lib/redis ;;
*) exec "$@" ;;
esac
if [ "$(id -u)" = 0 ]; then
    mkdir -p /run/postgresql /run/mysqld
    chown "$user:$user" "$data" /run/postgresql /run/mysqld
    chmod 700 "$data"
    ln -sfn /run /var/run
    exec /usr/bin/setpriv --reuid "$user" --regid "$user" --clear-groups "$0" "$@"
fi
find /docker-entrypoint-initdb.d -name '*.sql' 2>/dev/null | sort | xargs -r cat >/tmp/init.sql
case $1 in
postgres)
    if [ ! -e "$data/PG_VERSION" ]; then
        echo "${POSTGRES_PASSWORD:-$(cat "$POSTGRES_PASSWORD_FILE")}" >/tmp/password
        initdb --no-sync --auth trust --pwfile /tmp/password
        echo 'host all all all password' >>"$data/pg_hba.conf"
        postgres --single postgres </tmp/init.sql
    fi
    exec "$@" -c 'listen_addresses=*' -c jit=off
    ;;
mariadbd)
    [ -e "$data/ibdata1" ] || set -- "$@" --init-file=/tmp/init.sql
    exec "$@" --skip-grant-tables --skip-name-resolve --innodb-log-file-size=8M --innodb-use-native-aio=0
    ;;
*) exec "$@" --protected-mode no ;;
esac
