#!/bin/bash
# Usage: HOST/PORT...
# Prints the time that each connection takes, in microseconds.
for a in "$@"; do
    s=$EPOCHREALTIME
    exec 3<>"/dev/tcp/$a" || continue
    e=$EPOCHREALTIME
    exec 3>&-
    echo $((${e/[.,]/} - ${s/[.,]/}))
done
