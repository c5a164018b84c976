#!/bin/sh
# Starts a beltd that is on trial, and returns to the previous one if it fails. The previous daemon has written this file, and
# /opt/belt/current points to its directory until the trial ends. The new daemon ends the trial by changing that link.
: "${root?}" "${previous?}" "${next?}" "${seconds?}" "${starts?}"
# A shell that cannot fork ends with 2, which would keep the supervisor from starting beltd again.
trap 'exit 1' EXIT
bundles=$root/opt/belt
trial=$bundles/.trial
[ "${1:-}" = --config ] || exec "$bundles/$previous/bin/beltd" "$@"

has_systemd() {
    [ -d "$root/run/systemd/system" ]
}

fail() {
    {
        echo "the new beltd $1; rolled back to beltd $previous"
        if has_systemd; then journalctl -t beltd -n 5 -o cat --no-pager; else tail -n 5 "$root/var/log/belt/beltd.log"; fi
    } >"$trial/failure" 2>/dev/null
}

# Some exit codes are final. A daemon that was stopped on purpose stays stopped.
is_abandoned() {
    if has_systemd; then
        systemctl is-failed -q beltd
    else
        grep -qsx '[023]' "$root/run/belt/beltd.last"
    fi
}

# The supervisor records the exit code before it ends, and would ignore a mere start until then.
start_again() {
    if has_systemd; then systemctl start --no-block beltd; else "$root/etc/belt/supervise" restart beltd; fi
}

# Only a start of this script switches back, because no daemon runs then. $$ is the daemon.
watch() {
    left=$seconds
    gone=0
    while sleep 1 && [ "$(readlink "$bundles/current")" = .trial ] && [ ! -e "$trial/start$((start + 1))" ] && [ $gone -lt 60 ]; do
        if [ $gone = 0 ] && kill -0 $$ 2>/dev/null; then
            if [ $((left -= 1)) -le 0 ]; then
                fail "did not reconnect to the leader within $seconds s"
                kill -KILL $$
                return
            fi
        elif is_abandoned; then
            fail "did not start"
            start_again
            return
        else
            gone=$((gone + 1))
        fi
    done
}

# Starts are counted on disk, so a build that takes the machine down is given up too.
start=1
while [ -e "$trial/start$start" ]; do start=$((start + 1)); done
if [ ! -e "$trial/failure" ]; then
    if [ $start -gt "$starts" ]; then
        fail "was started $starts times and did not reconnect to the leader"
    elif touch "$trial/start$start" && sync "$trial"; then
        (watch &)
        exec "$bundles/$next/bin/beltd" "$@"
    else
        fail "could not record its start"
    fi
fi
echo "beltd $next has failed its trial: starting beltd $previous"
mv -T "$trial/back" "$bundles/current" && sync "$bundles"
exec "$bundles/$previous/bin/beltd" "$@"
