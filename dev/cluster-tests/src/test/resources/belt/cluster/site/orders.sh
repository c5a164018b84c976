#!/bin/sh
# A CGI program that creates the table of orders, lists them, or adds the one with the given number.
case $QUERY_STRING in
create) sql='CREATE TABLE IF NOT EXISTS orders (id bigint PRIMARY KEY)' ;;
list) sql='SELECT id FROM orders' ;;
*) sql="INSERT INTO orders VALUES (:'id')" ;;
esac
status='200 OK'
result=$(echo "$sql" | psql -qAt -v ON_ERROR_STOP=1 -v "id=$QUERY_STRING" "$DATABASE_URL" 2>&1) || status='500 Database error'
printf 'HTTP/1.0 %s\r\nContent-Length: %d\r\n\r\n%s' "$status" "${#result}" "$result"
