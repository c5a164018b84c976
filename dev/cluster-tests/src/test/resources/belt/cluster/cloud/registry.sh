#!/bin/sh
# Controls a registry of dev/clouds. registry hub|private COMMAND
#   push NAME:TAG [TEXT]  store a BusyBox image that serves TEXT on port 80, and print its digest
#   login                 store the current login for docker and belt
#   password              print the current password of the account "deploy"
#   expire                invalidate the password and all tokens
#   limit N               allow N more pulls
#   delay SECONDS         delay each download of a layer
#   down, up              start or end an outage
#   pulls, layers         print the number of pulls, or of layer downloads
set -eu
case ${1:-}:${2:+command} in
hub:command) server=https://index.docker.io/v1/ ;;
private:command) server=registry.test ;;
*)
    sed -n '2,10s/^# //p' "$0" >&2
    exit 2
    ;;
esac
send() { printf '%s\0' "$@" | curl -sS --fail-with-body --noproxy '*' --data-binary @- "${BED_CONTROL:?}"; }
if [ "$2" = login ]; then
    file=${DOCKER_CONFIG:?}/config.json
    mkdir -p "$DOCKER_CONFIG"
    [ -s "$file" ] || echo '{}' >"$file"
    password=$(send "$1" password)
    LOGIN=deploy:$password jq --arg server "$server" '.auths[$server] = {auth: (env.LOGIN | @base64)}' "$file" >"$file.new"
    mv "$file.new" "$file"
else
    send "$@"
fi
