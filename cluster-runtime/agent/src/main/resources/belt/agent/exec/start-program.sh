#!/bin/sh
# Usage: PROGRAM [ARGUMENT...]
# Runs the program of a task as its user.
# Variables have a prefix so that they do not overwrite the task's environment.
: "${belt_directory?}" "${belt_switch_user?}" "${belt_user?}" "${belt_group?}" "${belt_pid_file?}"
cd "$belt_directory" || exit 126
if [ "$belt_switch_user" = yes ]; then
    if id "$belt_user" >/dev/null 2>&1; then
      set -- setpriv --reuid "$belt_user" --regid "${belt_group:-$(id -g "$belt_user")}" --init-groups -- "$@"
    else
      set -- setpriv --reuid "$belt_user" --regid "${belt_group:-$belt_user}" --clear-groups -- "$@"
    fi
fi
# beltd may have been started with ignored signals, which children inherit.
env --default-signal true 2>/dev/null && set -- env --default-signal "$@"
echo $$ >"$belt_pid_file.new" && mv "$belt_pid_file.new" "$belt_pid_file"
exec "$@"
