#!/bin/sh
trap 'exit 0' TERM INT
busybox httpd -f -p "${PORT:-80}" -h /www &
wait $!
