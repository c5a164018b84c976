#!/bin/sh
# send.sh DIRECTORY...
# Sends one of the directories with rsync, on standard input and output. The request is "INDEX FLAGS", or "ping".
# It comes from another node, so it cannot name a path or any option that would read outside the directory.
set -eu
export LC_ALL=C
request=${BELT_REQUEST:-}
[ -n "$request" ] || read -r request
if [ "$request" = ping ]; then
    echo pong
    exit
fi
if ! expr "x$request" : 'x[0-9]\{1,4\} -[lWHogDtpAXrISz]*e[0-9]*\.[A-Za-z.]*$' >/dev/null; then
    echo "unexpected rsync request" >&2
    exit 2
fi
shift "${request% *}"
cd "$1"
case ${request%%e*} in
*S*) set -- ;;
*) set -- --inplace ;;
esac
in_volume_view "$PWD" rsync --server --sender "${request#* }" --numeric-ids "$@" . ./
