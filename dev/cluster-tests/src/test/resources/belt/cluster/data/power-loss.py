"""Kills a machine and discards what it has not synced to its disk. power-loss.py INIT_PID MOUNT_POINT DISK_IMAGE"""
import fcntl
import os
import select
import signal
import struct
import sys

EXT4_IOC_SHUTDOWN = 0x8004587D
NO_LOG_FLUSH = 2

pid, mount_point, image = sys.argv[1:]
disk = os.open(mount_point, os.O_RDONLY)
device = os.fstat(disk).st_dev
# Shutting down any other file system would take the host with it.
with open(f"/sys/dev/block/{os.major(device)}:{os.minor(device)}/loop/backing_file") as backing:
    if not os.path.samefile(backing.read().rstrip("\n"), image):
        sys.exit(f"{mount_point} is not a mount of {image}")

# Keeps the machine's overlays mounted, since unmounting one syncs the disk.
with open(f"/proc/{pid}/ns/mnt"):
    init = os.pidfd_open(int(pid))
    signal.pidfd_send_signal(init, signal.SIGKILL)
    select.select([init], [], [], 1)  # a paused container delays the exit until it is thawed
    fcntl.ioctl(disk, EXT4_IOC_SHUTDOWN, struct.pack("I", NO_LOG_FLUSH))
