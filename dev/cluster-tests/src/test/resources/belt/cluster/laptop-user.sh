#!/bin/sh
# Creates an ordinary account that may use sudo and Docker. It needs the private /etc of the test bed's laptop.
# laptop-user.sh NAME HOME
set -eu
test -e /etc/ssl/certs/belt-test-bed.pem
groupadd --force --system docker
useradd --no-log-init --no-create-home --home-dir "$2" --user-group --groups docker --shell /bin/sh "$1"
chown -R "$1:" "$2"
printf '%s\n' "$1 ALL=(ALL:ALL) NOPASSWD: ALL" 'Defaults env_keep += BELT_NO_BUILD' >"/etc/sudoers.d/$1"
chmod 440 "/etc/sudoers.d/$1"
