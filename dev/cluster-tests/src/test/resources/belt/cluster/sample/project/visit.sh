#!/bin/sh
# Records a visit, and answers with a greeting from the Internet and the visit's number.
exec 2>&1
printf 'Content-Type: text/plain\r\n\r\n'
timeout 4 wget -qO- http://downloads.test/greeting
psql -qAt "$DATABASE_URL" -c 'SET client_min_messages = error' -c 'CREATE TABLE IF NOT EXISTS visits (id serial)' \
    -c "INSERT INTO visits DEFAULT VALUES RETURNING 'visit ' || id"
