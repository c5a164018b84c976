#!/bin/sh
# Functions for a command that outlives its SSH session.
: "${belt_job?}"
belt_directory=~/.belt_async/$belt_job

# Usage: start_job COMMAND TIMEOUT_SECONDS
start_job() {
    (umask 077 && mkdir -p "$belt_directory" && cat >"$belt_directory/input" && printf '%s\n' "$1" >"$belt_directory/run") || exit
    setsid sh -c 'timeout "$2" sh "$1/run" <"$1/input" >"$1/out" 2>"$1/err"
        echo $? >"$1/code"; mv "$1/code" "$1/rc"' job "$belt_directory" "$2" </dev/null >/dev/null 2>&1 &
}

query_job() {
    if [ -f "$belt_directory/rc" ]; then
        echo ended
        cat "$belt_directory/out"
        cat "$belt_directory/err" >&2
        exit "$(cat "$belt_directory/rc")"
    fi
    if [ -d "$belt_directory" ]; then echo runs; else echo none; fi
}

remove_job() {
    if [ -d "$belt_directory" ]; then rm -r "$belt_directory"; else echo none; fi
}
