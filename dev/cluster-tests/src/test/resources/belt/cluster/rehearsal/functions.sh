#!/bin/bash
# The shell functions of RehearsalIT.
files=$CLONE/dev/cluster-tests/src/test/resources/belt/cluster/rehearsal

# checkout [note | one_order_per_customer]: the application with this migration. It differs from all earlier checkouts, so it needs a build.
checkout() {
    rm -rf app
    cp -r "$files"/{app,belt.yaml,compose.yaml} .
    touch app/shop/{,migrations/}__init__.py
    date +%s%N >app/release
    [[ $# = 0 ]] || cp "$files/releases/0002_$1.py" app/shop/migrations
    [[ ${1:-} != one_order_per_customer ]] || sed -i 's/TextField()/TextField(db_column="customer", unique=True)/' app/shop/models.py
}

# inside PROJECT SERVICE COMMAND...
inside() { belt compose -p "$1" exec -T "${@:2}"; }

sql() { inside shop db psql -h 127.0.0.1 -qAt -c "$1"; }

# add_invoices MEGABYTES: data that does not compress
add_invoices() {
    inside shop web python3 -u manage.py shell -c "
import os
from shop.models import Invoice
for i in range($1):
    Invoice.objects.create(scan=os.urandom(1000000))
    i % 100 or print(i)"
    sql CHECKPOINT
}

# Everything of production that a rehearsal must leave alone.
production() {
    sql "SELECT string_agg(o::text, ' ' ORDER BY id) FROM shop_order o UNION ALL SELECT string_agg(name, ' ' ORDER BY id) FROM django_migrations"
    belt service inspect shop_web shop_migrate shop_db | jq -c '.[] | [.Version, .Spec]'
    belt compose ps -q
    belt secret ls --stored -o json
    belt volume snapshots shop_data -q
}

# remains NAME: the objects of the cluster and of its node's engine that contain the name
remains() {
    {
        belt stack ls -q
        belt service ls
        belt volume ls -q
        belt secret ls
        belt secret ls --stored -p "$1" -q | sed "s/^/$1 /"
        belt image ls
        belt ssh node1 -- "docker ps -a; docker volume ls; docker network ls; docker images"
    } >objects
    echo "found: $(grep -F "$1" objects)"
}

# reached PROJECT HOST:PORT...: those to which the project's web container can connect
reached() {
    inside "$1" web python3 -c '
import socket, sys
for target in sys.argv[1:]:
    try:
        socket.create_connection(target.split(":"), 3)
        print(target)
    except OSError:
        pass' "${@:2}" | xargs
}

# visit HOST/PATH [CURL-OPTION...]: the body and the status
visit() { curl -s -m 20 --connect-to "::$(belt ip node1):" -w ' %{http_code}' "${@:2}" "http://$1"; }
