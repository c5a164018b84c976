# shellcheck shell=bash
# The functions of PartialFault. They run in a machine's namespaces but outside its control groups, so that they work at its limits.
saved=/run/partial-fault

pid_of() {
    if [ "$1" = beltd ]; then cat /run/belt/beltd.pid; else pgrep -o -x "$1"; fi
}

# remount DIRECTORY ro|rw
remount() {
    # A mount with files that are open for writing cannot become read-only. A new one has none, unless a program is quicker.
    for _ in 1 2 3 4 5; do
        [ "$2" = rw ] || mount --rbind "$1" "$1"
        ! mount -o "remount,bind,$2" "$1" || return 0
    done
    return 1
}

# cover DIRECTORY OPTIONS
cover() { mount -t tmpfs -o "$2" tmpfs "$1"; }

fill() { ! cat /dev/zero >"$1/filler"; }

# replace PROGRAM fails|hangs|hangs-for-tasks
replace() {
    local path
    path=$(readlink -f "$(command -v "$1")")
    cp "$path" "/var/tmp/real-$1"
    touch "$saved"
    if [ "$2" = fails ]; then
        printf '#!/bin/sh\necho "%s: Input/output error" >&2; exit 1\n' "$1"
    elif [ "$2" = hangs-for-tasks ]; then # runc is called in the container's bundle
        printf '#!/bin/sh\nwhile [ -e %s ] && [ -e config.json ] && [ ! -e init.pid ] && ! grep -q \\"/exit\\" config.json; do sleep 1; done\n' "$saved"
        printf 'exec /var/tmp/real-%s "$@"\n' "$1"
    else
        printf '#!/bin/sh\nwhile [ -e %s ]; do sleep 1; done; exec /var/tmp/real-%s "$@"\n' "$saved" "$1"
    fi >"/var/tmp/faulty-$1"
    chmod +x "/var/tmp/faulty-$1"
    mount --bind "/var/tmp/faulty-$1" "$path"
}

put_back() {
    umount -l "$(readlink -f "$(command -v "$1")")"
    rm "$saved"
}

drop_connections() {
    nft -f - <<EOF
table inet fault {
    chain out {
        type filter hook output priority 0;
        oifname != lo tcp flags syn / syn,ack drop
    }
}
EOF
}

drop_vxlan() {
    nft -f - <<EOF
table inet fault {
    chain in {
        type filter hook input priority 0;
        udp dport 4789 drop
    }
}
EOF
}

count_knocks() {
    nft -f - <<EOF
table inet knocks {
    chain in {
        type filter hook input priority 0;
        iifname != lo tcp sport { 2376, 7947 } counter
    }
}
EOF
}

limit_files() {
    prlimit --pid "$(pid_of "$1")" --nofile --noheadings -o SOFT >"$saved"
    prlimit --pid "$(pid_of "$1")" --nofile=3:
}

unlimit_files() { prlimit --pid "$(pid_of "$1")" --nofile="$(xargs <"$saved"):"; }

# A machine sees its own control group as the root.
process_limit() {
    local file
    for file in /sys/fs/cgroup/pids/pids.max /sys/fs/cgroup/pids.max; do
        [ ! -f $file ] || echo $file
    done
}

limit_processes() {
    cat "$(process_limit)" >"$saved"
    echo 1 >"$(process_limit)"
}

unlimit_processes() { cat "$saved" >"$(process_limit)"; }

stall_syncs() {
    "$(echo /var/tmp/tracer/ld-*)" --library-path /var/tmp/tracer /var/tmp/tracer/strace -q -f -p "$(pid_of "$1")" -e trace=fsync,fdatasync -e inject=fsync,fdatasync:delay_enter=600s -o /dev/null </dev/null >/dev/null 2>&1 &
    echo $! >"$saved"
    until grep -q '^TracerPid:.[1-9]' "/proc/$(pid_of "$1")/status"; do
        kill -0 $!
        sleep 0.1
    done
}

resume_syncs() { kill -KILL "$(cat "$saved")"; }
