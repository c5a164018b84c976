#!/bin/sh
# receive.sh ADDRESS PORT HOST_KEY ping
# receive.sh ADDRESS PORT HOST_KEY INDEX DIRECTORY RSYNC_OPTION...
# Makes DIRECTORY a copy of what send.sh sends, and writes it to disk. Progress goes to standard error.
# With an ADDRESS it connects to listen.sh, and the input is the private key. Without one, standard input and output lead to send.sh.
set -eu
dir=$(mktemp -d /run/belt-move.XXXXXX)
trap 'rm -rf "$dir"' EXIT
trap 'exit 1' HUP INT TERM PIPE
export dir address="$1" port="$2" index="$4" RSYNC_PROTECT_ARGS=0

# rsync calls its remote shell with the arguments HOST rsync --server --sender FLAGS ...
if [ -n "$address" ]; then
    (umask 077 && cat >"$dir/key")
    echo "source $3" >"$dir/known_hosts"
    cat >"$dir/shell" <<'END'
exec ssh -F /dev/null -T -l root -p "$port" -i "$dir/key" -c aes128-gcm@openssh.com \
    -o BatchMode=yes -o IdentitiesOnly=yes -o ConnectTimeout=5 -o ServerAliveInterval=20 \
    -o StrictHostKeyChecking=yes -o CheckHostIP=no -o HostKeyAlias=source \
    -o UserKnownHostsFile="$dir/known_hosts" -o GlobalKnownHostsFile=/dev/null \
    -- "$address" "$index${5:+ $5}"
END
else
    cat >"$dir/shell" <<'END'
echo "$index $5" >&4
exec 5<&0
cat <&5 >&4 2>/dev/null &
exec cat <&3 2>/dev/null
END
fi
if [ "$index" = ping ]; then
    sh "$dir/shell"
    exit
fi

[ -d "$5" ] || { echo "$5 was removed, or another move or restore replaced it" >&2; exit 1; }
cd "$5"
shift 5
# Files may be updated in place, which would corrupt names that are linked here but no longer at the source.
find . ! -type d -links +1 -print0 >"../linked"
xargs -0 rm -f <"../linked"
rm "../linked"
status=0
rsync -e "sh $dir/shell" --blocking-io -aHAXX --numeric-ids --delete --modify-window=-1 \
    --info=progress2 --outbuf=N "$@" source:./ . 3<&0 4>&1 >&2 || status=$?
sync -f .
exit "$status"
