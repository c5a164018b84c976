#!/bin/sh
# Starts the ACME server Pebble at https://HOST:14000/dir with ca.crt and ca.key, and appends its root to the file "trusted".
# Pebble resolves every name to NODE. The process IDs are written to pebble.pid and dns.pid. pebble.sh HOST NODE
set -eu
printf '{"pebble": {"listenAddress": "%s:14000", "managementListenAddress": "127.0.0.1:15000", "httpPort": 80,
    "certificate": "ca.crt", "privateKey": "ca.key"}}' "$1" >pebble.json
pebble-challtestsrv -dns01 127.0.0.1:18053 -management 127.0.0.1:18055 -http01 '' -https01 '' -tlsalpn01 '' \
    -defaultIPv4 "$2" -defaultIPv6 '' >dns.log 2>&1 &
echo $! >dns.pid
PEBBLE_VA_NOSLEEP=1 pebble -config pebble.json -dnsserver 127.0.0.1:18053 >pebble.log 2>&1 &
echo $! >pebble.pid
curl -sSfk --noproxy '*' --retry 60 --retry-delay 1 --retry-connrefused https://127.0.0.1:15000/roots/0 >>trusted
