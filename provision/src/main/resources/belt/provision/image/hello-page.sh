#!/bin/sh
printf 'Content-Type: text/plain\r\nCache-Control: no-store\r\n\r\n'
echo "hello from task ${BELT_TASK_NAME:-$(busybox hostname)} on node ${BELT_NODE:-unknown}"
echo "container $(busybox hostname), asked by ${REMOTE_ADDR:-unknown}"
