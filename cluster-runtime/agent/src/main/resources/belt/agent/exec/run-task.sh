#!/bin/sh
# Usage: [CGROUP...]
# Joins the cgroups, records the process and creates the namespaces of a task.
# Variables have a prefix so that they do not overwrite the task's environment.
: "${PATH?}" "${belt_pid_file?}" "${belt_init?}" "${belt_network?}"
cd / || exit 125
# Children inherit beltd's protection from the OOM killer.
echo 0 2>/dev/null >/proc/$$/oom_score_adj
for belt_group; do
    echo $$ >"$belt_group/cgroup.procs" || exit 125
done
read -r belt_stat </proc/$$/stat
read -r belt_boot </proc/sys/kernel/random/boot_id
# shellcheck disable=SC2086 # split into fields
set -- $belt_stat
echo "$1 ${22} $belt_boot" >"$belt_pid_file.new" && mv "$belt_pid_file.new" "$belt_pid_file"
set -- unshare --mount --uts --ipc --pid --fork --kill-child --mount-proc sh "$belt_init"
[ -z "$belt_network" ] || set -- nsenter --net="$belt_network" "$@"
exec "$@"
