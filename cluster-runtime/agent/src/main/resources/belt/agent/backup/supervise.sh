#!/bin/sh
# Runs the arguments, and kills their process group when standard input closes. It closes when beltd dies.
# beltd is protected from the OOM killer, and its children must not inherit that.
echo 0 2>/dev/null >/proc/self/oom_score_adj
exec 3<&0
(read -r _ <&3; kill -KILL 0) >/dev/null 2>&1 &
exec "$@" </dev/null 3<&-
