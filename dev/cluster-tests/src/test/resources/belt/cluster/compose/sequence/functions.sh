# shellcheck shell=bash
# Functions for generated sequences, in addition to ../functions.sh.

registry() { in_network_of reference curl -sSf --noproxy "*" "$@"; }
digest_of() { echo "sha256:$(sha256sum <"$1" | cut -d' ' -f1)"; }
descriptor() { printf '{"mediaType": "application/vnd.oci.image.%s", "digest": "%s", "size": %d}' "$1" "$(digest_of "$2")" "$(wc -c <"$2")"; }

# upload REPOSITORY FILE
upload() {
    local url
    url="$(registry -X POST -w '%header{location}' "$1/blobs/uploads/")&digest=$(digest_of "$2")"
    registry -T - "$url" <"$2"
}

# publish VERSION TAG...: points each tag to a new image. A tag starts with the seed, which selects the repository.
publish() {
    local tag config repository
    for tag in "${@:2}"; do
        config=$WORK/$tag.json
        printf '{"os": "linux", "architecture": "%s", "rootfs": {"type": "layers", "diff_ids": ["%s"]},
            "config": {"Env": ["PATH=/bin", "IMAGE=%s"], "Cmd": ["app"]}}' \
            "$(dpkg --print-architecture)" "$(digest_of "$WORK/layer.tar")" "$tag version $1" >"$config"
        repository=http://127.0.0.1:5000/v2/app${tag%%-*}
        upload "$repository" "$WORK/layer.tar"
        upload "$repository" "$config"
        printf '{"schemaVersion": 2, "mediaType": "application/vnd.oci.image.manifest.v1+json", "config": %s, "layers": [%s]}' \
            "$(descriptor config.v1+json "$config")" "$(descriptor layer.v1.tar "$WORK/layer.tar")" |
            registry -T - -H 'Content-Type: application/vnd.oci.image.manifest.v1+json' "$repository/manifests/$tag"
    done
}

# together COMMAND COMMAND: runs both at once, and fails if either fails
together() {
    "$1" &
    local first=$!
    "$2"
    wait $first
}

create_two_nodes() { create_cluster node1 node2; }

# The engine's default pools have room for only 31 networks.
create_large_reference() {
    create_reference
    sed -i '0,/{/s||{"default-address-pools": [{"base": "172.28.0.0/16", "size": 26}],|' "$(root_of reference)/etc/docker/daemon.json"
    reboot_reference
}

create_machines() {
    configure_registry "$WORK/registry"
    together create_large_reference create_two_nodes
    mkdir -p "$WORK"/layer/{bin,state,layer,mnt,tmp}
    install "$(command -v busybox)" "$RESOURCES"/sequence/{app,probe} "$WORK/layer/bin"
    chroot "$WORK/layer" /bin/busybox --install -s /bin
    tar -C "$WORK/layer" -cf "$WORK/layer.tar" .
}

# reboot DIRECTORY MACHINE...
reboot() (
    cd "$WORK/$1" || exit
    for machine in "${@:2}"; do
        kill "$(cat "$WORK/$machine.registry")"
        belt restart -y --accept-risk lose-quorum "$machine"
        register "$machine"
    done
)
reboot_reference() { reboot reference reference; }
reboot_nodes() { reboot belt node2 node1; }

# The nodes are asked to prune everything. The effect must be that of pruning only what no project needs (RETAINED_DATA).
prune() {
    local machine
    engine reference image prune -f
    engine reference volume prune -f
    for machine in $(nodes); do
        docker -H "unix://$(root_of "$machine")/run/docker.sock" system prune -af --volumes
        docker -H "unix://$(root_of "$machine")/run/docker.sock" volume prune -af
    done
}
