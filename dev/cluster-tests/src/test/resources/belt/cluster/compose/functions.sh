# shellcheck shell=bash
# Functions for the comparison with Compose. WORK is the test's directory, and SIDE is "compose" or "belt".
RESOURCES=${BASH_SOURCE[0]%/*}
CACHE=/var/cache/belt-compose
unset "${!COMPOSE_@}" "${!DOCKER_@}"

nodes() { cat "$WORK/nodes"; }
machines() { if [[ $SIDE = belt ]]; then nodes; else echo reference; fi; }
pid_of() { cat "$WORK/$1.pid"; }
root_of() { echo "/proc/$(pid_of "$1")/root"; }
address_of() { cat "$WORK/$1.address"; }
in_network_of() { nsenter -t "$(pid_of "$1")" -n "${@:2}"; }
fetch() { curl -s --noproxy "*" -m 5 "$1"; }

# engine MACHINE ARGUMENT...: the docker command for the engine itself, without beltd in between
engine() {
    local socket
    socket=$(root_of "$1")/run/belt/engine.sock
    [[ -S $socket ]] || socket=$(root_of "$1")/run/docker.sock
    timeout 200 docker -H "unix://$socket" "${@:2}"
}

# on_reference DIRECTORY COMMAND...
on_reference() { timeout 200 nsenter -t "$(pid_of reference)" -m -n -p -r env -i -C "$1" HOME=/root COMPOSE_PROGRESS=quiet PATH=/usr/sbin:/usr/bin "${@:2}"; }

# The tool of this side, for the project in the current directory.
compose() {
    if [[ $SIDE = belt ]]; then
        timeout 200 belt compose "$@"
    else
        on_reference "/srv/${PWD##*/}" docker compose "$@"
    fi
}

# containers PROJECT: machine, service, id and status of the running containers, or of a service's last one if none runs
containers() {
    local machine project=com.docker.compose.project service=com.docker.compose.service
    [[ $SIDE != belt ]] || project=com.docker.stack.namespace service=com.docker.swarm.service.name
    for machine in $(machines); do
        engine "$machine" ps -a -f "label=$project=$1" --format "{{.CreatedAt}}|$machine {{.Label \"$service\"}} {{.ID}} {{.Status}}"
    done | sort | cut -d'|' -f2 | sed "s/ $1_/ /" |
        awk '$4 == "Up" { print; runs[$2] } { last[$2] = $0 } END { for (name in last) if (!(name in runs)) print last[name] }'
}

# observe PROJECT NAMES PORTS PUBLISHED: one "key = value" line for each fact
observe() {
    local machine service id status name
    local -A count
    while read -r machine service id status; do
        count[$service]=$((${count[$service]:-0} + 1))
        name=$service.${count[$service]}
        {
            echo "container = $machine/$id"
            echo "state = ${status%% *} $(grep -o '(.*)' <<<"$status")"
            [[ $status != Up* ]] || engine "$machine" exec -i "$id" python3 -BS - inside "$id" "$2" "$3" <"$RESOURCES/probe.py"
        } | sed -u "s/^/$name /" &
    done < <(containers "$1")
    for machine in $(machines); do
        /usr/bin/python3 -S "$RESOURCES/probe.py" outside "$(address_of "$machine")" "$4" &
        in_network_of "$machine" /usr/bin/python3 -S "$RESOURCES/probe.py" loopback 127.0.0.1 "$4" &
    done
    wait
}

# diagnose PROJECT
diagnose() {
    local machine service id status
    [[ $SIDE != belt ]] || belt stack ps --no-trunc "$1" || true
    containers "$1" | while read -r machine service id status; do
        echo "--- $service on $machine: $status"
        engine "$machine" logs --tail 8 "$id" 2>&1 || true
    done
}

# register MACHINE: notes its address and a process of it, and serves the images on its loopback interface
register() {
    local namespace pid
    belt ip "$1" >"$WORK/$1.address"
    namespace=$(belt ssh "$1" -- readlink /proc/self/ns/net)
    for pid in $(pgrep -x dockerd); do
        [[ $(readlink "/proc/$pid/ns/net") != "$namespace" ]] || echo "$pid" >"$WORK/$1.pid"
    done
    nsenter -t "$(pid_of "$1")" -n docker-registry serve "$WORK/registry.yml" &>"$WORK/$1.registry.log" 9>&- &
    echo $! >"$WORK/$1.registry"
    in_network_of "$1" curl -sf --noproxy "*" --retry 8 --retry-connrefused http://127.0.0.1:5000/v2/
}

# Fills the registry's cached storage, unless it was made from the same files.
push_images() {
    local stamp image
    stamp=$(cat "$RESOURCES"/{programs.sh,images/*} | sha256sum)
    [[ $(cat "$CACHE/stamp" 2>/dev/null) != "$stamp" ]] || return 0
    rm -rf "$CACHE"/{stamp,registry}
    mkdir "$WORK/compose/images"
    cp "$RESOURCES"/images/* "$CACHE"/*.tar "$WORK/compose/images"
    for image in python nginx redis postgres mariadb php node; do
        on_reference /srv/images docker buildx build -q --push --target $image -t 127.0.0.1:5000/$image .
    done
    echo "$stamp" >"$CACHE/stamp"
}

# configure_registry STORAGE
configure_registry() { echo "{version: 0.1, storage: {filesystem: {rootdirectory: '$1'}}, http: {addr: '127.0.0.1:5000'}}" >"$WORK/registry.yml"; }

# Creates the machine for Compose, which belongs to no cluster.
create_reference() (
    mkdir "$WORK/reference"
    cd "$WORK/reference" || exit
    belt cluster new --driver local reference
    belt use reference
    belt create --image current-engine 4gb reference
    register reference
    mkdir -p "$(root_of reference)/srv"
    cp /var/cache/belt-judges/bin/docker-compose "$(root_of reference)/usr/libexec/docker/cli-plugins"
)

# The calling shell keeps the cache locked until it exits.
download_programs() {
    mkdir -p "$CACHE"
    exec 9>"$CACHE/lock"
    flock 9
    nsenter "--net=${HOST_NETWORK:-/proc/self/ns/net}" bash "$RESOURCES/programs.sh" "$CACHE"
}

create_reference_with_images() (
    download_programs
    configure_registry "$CACHE/registry"
    create_reference
    ln -s "$(root_of reference)/srv" "$WORK/compose"
    push_images
)

# create_cluster MANAGER WORKER...
create_cluster() (
    echo "$@" >"$WORK/nodes"
    mkdir "$WORK/belt"
    cd "$WORK/belt" || exit
    belt cluster new --driver local projects
    belt use projects
    belt create --image current-engine 4gb "$@"
    belt init "$1"
    belt join "${@:2}"
    for machine; do register "$machine"; done
)

remove_machines() {
    local directory
    cat "$WORK"/*.registry | xargs kill || true
    for directory in reference belt; do
        env -C "$WORK/$directory" belt rm -y --accept-risk data-loss,lose-quorum @all || true
    done
}

# save_logs DIRECTORY
save_logs() {
    local machine
    for machine in $(nodes); do cp "$(root_of "$machine")/var/log/belt/beltd.log" "$1/$machine.beltd" || true; done
}
