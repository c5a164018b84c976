#!/bin/bash
# Creates a root file system with this host's static BusyBox in the working directory.
mkdir bin etc
mkdir -m 1777 tmp
cp /bin/busybox bin
bin/busybox --install bin
echo 'root:x:0:0::/:/bin/sh' >etc/passwd
echo 'root:x:0:' >etc/group
