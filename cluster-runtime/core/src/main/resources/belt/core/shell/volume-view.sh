#!/bin/sh
# in_volume_view DATA COMMAND...
# Replaces the shell with a command. If the volume's content is a link to an adopted directory or file, the command sees the original
# in its place, read-only. The mounts are private and end with the command.
in_volume_view() {
    entry=$(readlink "$1/content") || entry=
    engine=
    [ -z "$entry" ] || engine=$(docker info -f '{{.DockerRootDir}}') || exit
    if [ "$entry" != "$engine/belt-adopted/$(basename "$(dirname "$1")")" ]; then
        shift
        exec "$@"
    fi
    if [ "$(readlink "$entry")" != "$(readlink -f "$entry")" ]; then
        echo "$(readlink "$entry") is missing or contains a symbolic link" >&2
        exit 1
    fi
    # shellcheck disable=SC2016
    exec unshare --mount --propagation slave sh -ec '
        entry=$1 data=$2 start=$PWD
        shift 2
        cd "$data"
        mount -t tmpfs -o mode=755 belt "$data"
        for name in *; do
            [ "$name" = content ] || [ ! -L "$name" ] || continue
            if [ -d "$name" ]; then mkdir "$data/$name"; else : >"$data/$name"; fi
            source=/proc/self/cwd/$name
            [ "$name" != content ] || source=$entry
            mount --no-canonicalize --rbind -o ro "$source" "$data/$name"
        done
        cd "$start"
        exec "$@"' sh "$entry" "$@"
}
