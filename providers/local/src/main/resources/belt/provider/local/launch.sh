#!/bin/sh
# Runs on the host, in the folder of a machine's disks, in its own session. First it enters the machine's control
# groups: from then on all its child processes can be found and ended by the machine's id.
set -eu
umask 022
exec >log 2>&1
IFS='
'
for group in $BELT_GROUPS; do
    echo $$ >"$group/cgroup.procs"
done
if [ -n "$BELT_GIVEN_NETWORK" ]; then
    exec nsenter --net="$BELT_GIVEN_NETWORK" unshare --mount --uts --ipc --pid --cgroup setsid --fork sh ./machine.sh
fi
exec unshare --net sh ./network.sh
