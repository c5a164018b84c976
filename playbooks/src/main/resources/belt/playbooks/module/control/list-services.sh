#!/bin/sh
# Prints systemd's services, a comma, and their unit files.
[ -d /run/systemd/system ] || exit 0
systemctl list-units --no-pager --no-legend --plain --type service --all
echo ,
systemctl list-unit-files --no-pager --no-legend --type service
