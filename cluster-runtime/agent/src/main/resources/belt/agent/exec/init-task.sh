#!/bin/sh
# Usage: [SOURCE TARGET]...
# Process 1 of a task: mounts directories read-only, runs the program and records its exit code.
# Variables have a prefix so that they do not overwrite the task's environment.
: "${belt_hostname?}" "${belt_resolver?}" "${belt_program?}" "${belt_exit_file?}"
finish() {
    echo "$1" >"$belt_exit_file.new" && mv "$belt_exit_file.new" "$belt_exit_file"
    exit "$1"
}
echo "$belt_hostname" >/proc/sys/kernel/hostname
# The new /proc is writable even where the host's is read-only.
mount --bind /proc/sys /proc/sys && mount -o remount,bind,ro /proc/sys
if [ -n "$belt_resolver" ]; then
    [ -e /etc/resolv.conf ] || : >/etc/resolv.conf
    mount --bind "$belt_resolver" /etc/resolv.conf || finish 125
fi
while [ $# -gt 0 ]; do
    mkdir -p "$2" && mount --bind "$1" "$2" && mount -o remount,bind,ro "$2" || finish 125
    shift 2
done
sh "$belt_program"
finish $?
