#!/bin/sh
# Serves /www. After SIGTERM it finishes the requests that it has accepted.
trap 'kill $!; while grep -qs ^httpd /proc/[0-9]*/cmdline; do sleep 0.1; done; exit 0' TERM
httpd -f -h /www &
wait
