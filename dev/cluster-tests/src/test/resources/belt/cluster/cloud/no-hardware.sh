#!/bin/sh
# Copies a Debian system and turns off the services that need hardware or would affect the host. no-hardware.sh SYSTEM COPY
set -eu
cp -al "$1" "$2"
cd "$2"
for unit in getty.target console-getty.service timers.target systemd-binfmt.service systemd-modules-load.service \
    systemd-pstore.service proc-sys-fs-binfmt_misc.automount dev-hugepages.mount sys-kernel-debug.mount \
    sys-kernel-tracing.mount sys-kernel-config.mount sys-fs-fuse-connections.mount; do
    ln -s /dev/null "etc/systemd/system/$unit"
done
echo force-unsafe-io >etc/dpkg/dpkg.cfg.d/unsynced
