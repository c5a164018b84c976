#!/bin/sh
# Lets the engine check its next configuration, then run with it; if it does not, the former one is put back.
# $1: who runs the engine: systemd, supervisor or other. $2: whether a running engine is to reload or to restart.
runner=$1 action=$2
config=$(readlink -f /etc/docker/daemon.json)
next=/etc/belt/daemon.json.next former=/etc/belt/daemon.json.former
pid=$(cat /run/docker.pid 2>/dev/null)
[ "$(cat "/proc/$pid/comm" 2>/dev/null)" = dockerd ] || pid=

finish() {
    rm -f /etc/belt/daemon.json.options $former $next
    exit "$1"
}

ask() {
    for socket in /run/belt/engine.sock /run/docker.sock; do
        [ -S $socket ] && timeout 30 docker -H unix://$socket "$@" && return 0
    done
    return 1
} 2>/dev/null

with_its_flags() { # FILE COMMAND…
    file=$1
    shift
    {
        [ -z "$pid" ] || tr '\0' '\n' <"/proc/$pid/cmdline" | tail -n +2
        echo "--config-file=$file"
    } | tr '\n' '\0' | xargs -0 "$@" 2>&1
}

objection() {
    if dockerd --help 2>&1 | grep -q -e --validate; then
        said=$(with_its_flags $next dockerd --validate) || echo "$said"
    else # before version 23: without root's rights it reads its configuration, and ends
        copy=$(mktemp /run/daemon.json.XXXXXX) && cat $next >"$copy" && chown 65534 "$copy"
        with_its_flags "$copy" timeout 60 setpriv --reuid 65534 --regid 65534 --clear-groups dockerd | grep 'unable to configure'
        rm -f "$copy"
    fi
}

put() { # FILE; owner and mode stay
    cp -p "$config" "$config.new" 2>/dev/null
    cat "$1" >"$config.new" || return
    sync "$config.new" 2>/dev/null
    mv "$config.new" "$config"
}

restart() {
    if [ "$runner" = systemd ]; then
        systemctl daemon-reload
        systemctl reset-failed docker docker.socket
        systemctl restart docker || return 1
    else
        /etc/belt/supervise restart dockerd || return 1
    fi
    until ask ps -q -n 1 || ! command -v docker; do
        case $runner in
            systemd) systemctl is-active -q docker ;;
            *) [ ! -e /run/belt/dockerd.last ] ;;
        esac || return 1
        sleep 0.2
    done
} >/dev/null 2>&1

containers_survive() {
    for _ in $(seq 50); do # it reloads in the background
        case $(ask info -f '{{.LiveRestoreEnabled}} {{.ContainersRunning}}' | tail -n 1) in
            *' 0') return 0 ;;
            # the answer may be from before the reload that turns live-restore off
            true*) grep -q '"live-restore": false' $next || return 0 ;;
        esac
        sleep 0.2
    done
    return 1
}

put_back() {
    if [ -s $former ]; then put $former; else rm -f "$config"; fi
    echo "$config is as it was before"
}

umask 022
why=$(objection)
if [ -n "$why" ]; then
    echo "the engine refuses it: ${why#*with file *: }"
    echo "$config was not changed"
    finish 1
fi
[ -e $former ] || cp -p "$config" $former 2>/dev/null || : >$former
sync $former 2>/dev/null # an empty copy would mean that there was no file
put $next || exit 1
if [ -n "$pid" ]; then
    ask version >/dev/null # a signal would end an engine that is still starting
    kill -HUP "$pid"
    [ "$action" = restart ] || finish 0
    if ! containers_survive; then
        echo 'the new settings need a restart of the engine, which without live-restore would end its containers'
        put_back
        kill -HUP "$pid" # it has already loaded some of the new settings
        finish 1
    fi
fi
restart && finish 0
echo 'the engine does not start:'
case $runner in
    systemd) journalctl --sync; journalctl -t dockerd -n 2 -o cat --no-pager ;;
    *) grep -v ' supervise: ' /var/log/belt/dockerd.log | tail -n 2 ;;
esac
put_back
restart || echo 'the engine does not start with that either'
finish 1
