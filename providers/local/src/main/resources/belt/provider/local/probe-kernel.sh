#!/bin/sh
# Prints the missing kernel features. Must run in new network and mount namespaces.
ip link add t0 type bridge || echo bridge
ip link add t1 type veth peer name t2 || echo veth
mount -t tmpfs none /tmp && mkdir /tmp/l /tmp/u /tmp/w /tmp/m
mount -t overlay none -o lowerdir=/tmp/l,upperdir=/tmp/u,workdir=/tmp/w /tmp/m || echo overlay
