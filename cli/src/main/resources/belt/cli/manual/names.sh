#!/bin/sh
# machines [CLUSTER], or clusters: their names, from the files that belt keeps; services [CLUSTER]: from the active node
at=$PWD
while [ ! -d "$at/.belt" ]; do [ -n "$at" ] || exit 1; at=${at%/*}; done
cd "$at/.belt" || exit 1
if [ "$1" = clusters ]; then
    for file in */config.yml */config.yaml; do [ ! -e "$file" ] || echo "${file%/*}"; done
    exit
fi
cd "./${2:-${BELT_CONTEXT:-$(sed -n "s/^cluster: *//p" active)}}" || exit 1
if [ "$1" = services ]; then
    node=$(sed -n "s/^host: *//p" active)
    address=$(sed -n "/\"name\":\"$node\"/s/.*\"addresses\":\[\"\([^\"]*\)\".*/\1/p" machines.jsonl | tail -n 1)
    [ -n "$address" ] || exit 1
    curl -fs -m 1 --noproxy "*" --cacert certs/ca.pem --cert certs/cert.pem --key certs/key.pem "https://$address:${BELT_API_PORT:-2376}/services" |
        grep -o "\"Spec\":{\"Name\":\"[^\"]*" | sed "s/.*\"//"
else
    LC_ALL=C awk 'match($0, /"name" *: *"/) { rest = substr($0, RSTART + RLENGTH); print substr(rest, 1, index(rest, "\"") - 1) }' machines.jsonl
fi
