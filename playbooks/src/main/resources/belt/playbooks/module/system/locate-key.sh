#!/bin/sh
# Sets $h to an account's home directory and $f to the path of its key.
# shellcheck disable=SC2034 # for the script that follows
: "${account?}" "${key_file?}"
h=$(getent passwd "$account" | cut -d: -f6)
case $key_file in /*) f=$key_file ;; *) f=$h/$key_file ;; esac
