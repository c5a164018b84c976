# shellcheck shell=bash
# A server on which Docker Compose runs PostgreSQL and a web service, for the adoption test and benchmark.
# The server is a local machine of the cluster in WORK/lab, and WORK/shop is the operator's checkout.
RESOURCES=${BASH_SOURCE[0]%/*}
WORK=$PWD
export BELT_LOCAL_OUTBOUND=false
unset "${!COMPOSE_@}" "${!DOCKER_@}"

lab() { env -C "$WORK/lab" belt "$@"; }
shop() { env -C "$WORK/shop" belt "$@"; }
fetch() { curl -sf --noproxy '*' -m "${2:-5}" "${@:3}" "http://$(<"$WORK/address"):8080/$1"; }

# server SCRIPT: runs in the project's directory on the server
server() {
    ssh -F /dev/null -q -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null -i "$WORK/lab/.belt/lab/id_ed25519" \
        "root@$(<"$WORK/address")" "set -e; mkdir -p /srv/shop; cd /srv/shop; $1"
}

base_image() (
    mkdir -p "$WORK/image/bin"
    cd "$WORK/image" || exit
    mkdir -m 1777 tmp
    cp /bin/busybox bin
    for program in sh httpd false cat; do ln -s busybox bin/$program; done
    bash "$RESOURCES/../cloud/postgres-files.sh" client
    bash "$RESOURCES/../cloud/postgres-files.sh" server "$(<"$RESOURCES/../cloud/postgres-entrypoint.sh")"
    tar -c .
)

write_checkout() (
    mkdir -p "$WORK"/shop/{web,uploads}
    cd "$WORK/shop" || exit
    cp "$RESOURCES/compose.yaml" .
    touch app.db
    echo one | tee motd.txt >uploads/logo
    printf '%s\n' '#!/bin/sh' 'echo' 'psql -qAtc "insert into orders default values; select count(*) from orders"' >web/order
    chmod +x web/order
    printf '%s\n' 'FROM 127.0.0.1:5000/postgres' 'COPY order /www/cgi-bin/' 'VOLUME /www/cache' >web/Dockerfile
)

# create_server [OPTION...]: the options are those of belt create
create_server() {
    mkdir "$WORK/lab"
    lab cluster new --driver local lab
    lab use lab
    lab create --bare --define init=systemd "$@" 2gb server
    lab ip server >"$WORK/address"
    write_checkout
    server 'systemctl enable --now docker; install /dev/stdin /usr/bin/docker-compose' </var/cache/belt-judges/bin/docker-compose
    base_image | server 'docker import - 127.0.0.1:5000/postgres'
    tar -cC "$WORK/shop" . | server 'tar -x; DOCKER_BUILDKIT=0 docker build -q -t shop-web web; mkdir certs; echo key >certs/key'
    server 'docker-compose up -d; docker exec shop-db psql -c "create table orders ()"
        docker exec shop-web-1 sh -c "echo photo >/www/uploads/photo; echo thumbnail >/www/cache/thumbnail"'
    printf '%s\n' 'cluster: prod' 'provider: generic' 'project: .' 'machines:' >"$WORK/shop/belt.yaml"
    list_machine server manager
}

# list_machine NAME ROLE: adds a machine of the lab to belt.yaml
list_machine() {
    echo "  - {name: $1, role: $2, options: {address: $(lab ip "$1"), ssh-key: '$WORK/lab/.belt/lab/id_ed25519'}}" >>"$WORK/shop/belt.yaml"
}

remove_machines() { lab rm -y --accept-risk data-loss @all; }
