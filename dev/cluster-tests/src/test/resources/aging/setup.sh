#!/bin/bash
# Creates the cluster, pebble and the application, and prepares the clocks. They take effect when beltd next starts.
set -euo pipefail
sh "$CLONE/dev/cluster-tests/src/test/resources/haproxy-image.sh"
belt up -y
belt ip m1 >address
HOST=$(ip -o route get "$(<address)" | grep -oP 'src \K\S+' | tee host)
export HOST

mkdir clock
cp clock.sh clock
cp /usr/lib/*/faketime/libfaketimeMT.so.1 clock/faketime.so
echo +0d >clock/offset
for node in m1 m2 m3 pool1; do
    tar -c clock haproxy-source | belt ssh $node -- 'tar -x -C /opt && { command -v haproxy || dpkg -i /opt/haproxy-source/haproxy.deb; }'
done
belt exec @all -- "sed -i '/^exec /i . /opt/clock/clock.sh' /opt/belt/current/bin/beltd; echo $(<address) shop.test >>/etc/hosts"
belt ssh m1 -- 'mkdir -p /srv/backups; cat >/opt/restic' </usr/bin/restic
belt ssh m1 -- 'cat >/usr/bin/restic; chmod +x /opt/restic /usr/bin/restic' <restic.sh
belt --host m1 docker import - app <haproxy.tar

# Go ignores libfaketime, so pebble's certificates begin today. They last five years, and are due after two thirds of that.
openssl req -x509 -newkey rsa:2048 -nodes -days 2000 -subj /CN=ca -addext "subjectAltName=IP:$HOST" -out ca.crt -keyout ca.key
printf '{"pebble": {"listenAddress": "%s:14000", "managementListenAddress": "127.0.0.1:15000", "httpPort": 80,
    "certificate": "ca.crt", "privateKey": "ca.key"}}' "$HOST" >pebble.json
pebble-challtestsrv -dns01 127.0.0.1:18053 -management 127.0.0.1:18055 -http01 '' -https01 '' -tlsalpn01 '' \
    -defaultIPv4 "$(<address)" -defaultIPv6 '' >dns.log 2>&1 &
echo $! >dns.pid
PEBBLE_VA_NOSLEEP=1 pebble -config pebble.json -dnsserver 127.0.0.1:18053 >pebble.log 2>&1 &
echo $! >pebble.pid
curl -sSfk --noproxy '*' --retry 60 --retry-delay 1 --retry-connrefused https://127.0.0.1:15000/roots/0 >trusted

echo secret >password.txt
belt stack deploy --resolve-image never -c stack.yaml shop
belt operator create ci --role deploy >ci-folder
