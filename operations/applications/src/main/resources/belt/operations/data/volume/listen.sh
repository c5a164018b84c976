#!/bin/sh
# listen.sh PORT ADDRESS PUBLIC_KEY SCRIPT
# Runs an SSH server that accepts one key and runs only SCRIPT. An empty ADDRESS means all addresses.
# The first line of the input is the host key in Base64. The server stops when the input ends.
set -eu
sshd=$(command -v sshd)
mkdir -p /run/sshd
umask 077
dir=$(mktemp -d /run/belt-move.XXXXXX)
trap 'rm -rf "$dir"' EXIT
trap 'exit 1' HUP INT TERM PIPE
head -n 1 | base64 -d >"$dir/host_key"
printf '%s\n' "$4" >"$dir/send"
printf 'restrict,command="sh %s/send" %s\n' "$dir" "$3" >"$dir/authorized_keys"
cat >"$dir/config" <<END
Port $1
${2:+ListenAddress $2}
HostKey $dir/host_key
AuthorizedKeysFile $dir/authorized_keys
AuthenticationMethods publickey
AllowUsers root
PermitRootLogin forced-commands-only
LoginGraceTime 20
ClientAliveInterval 20
PidFile none
UseDNS no
END
# Without PAM, sshd refuses keys for an account whose password is locked.
if grep -qs '^root:!' /etc/shadow; then echo 'UsePAM yes' >>"$dir/config"; fi
exec 3<&0
"$sshd" -D -e -f "$dir/config" &
server=$!
{ cat <&3 || :; [ ! -d "$dir" ] || kill "$server"; } >/dev/null 2>&1 &
wait "$server"
