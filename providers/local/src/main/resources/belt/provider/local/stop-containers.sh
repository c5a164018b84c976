#!/bin/sh
# Runs inside a machine without systemd before it shuts down. With live-restore, the engine leaves its containers running when it
# exits, so this script gives each container its stop signal and grace period.
grep -qzx container=belt /proc/1/environ || exit 1

# Makes beltd announce the shutdown to its cluster when it stops.
[ ! -d /run/belt ] || touch /run/belt/shutdown

containers=$(timeout 20 docker ps -q | xargs -r timeout 20 docker inspect \
    -f '{{.State.Pid}} {{or .Config.StopSignal "TERM"}} {{or .Config.StopTimeout 10}}')
[ -n "$containers" ] || exit 0

# The daemons stop first. Otherwise they would restart the containers, or record an interrupted job as completed.
[ ! -x /etc/belt/supervise ] || /etc/belt/supervise stop

while read -r pid signal seconds; do
    [ "$pid" -gt 1 ] || continue # it has exited since it was listed
    [ "$seconds" -ne 0 ] || continue
    [ "$seconds" -gt 0 ] || seconds=0 # unlimited
    kill "-${signal#[Ss][Ii][Gg]}" "$pid" && timeout "$seconds" tail --pid "$pid" -s 0.05 -f /dev/null &
done <<X
$containers
X
wait
