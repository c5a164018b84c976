#!/bin/sh
# Runs the autoscaler in a private in-memory home directory. $0 is the belt launcher.
: "${own_node_variable?}"
set -eu; umask 077
while IFS= read -r line; do export "${line?}"; done </run/secrets/accounts
export HOME=/run/belt/autoscale "$own_node_variable=127.0.0.1"
mkdir -p "$HOME"; mount -t tmpfs -o mode=700 tmpfs "$HOME"; cd "$HOME"
exec "$0" cluster autoscale
