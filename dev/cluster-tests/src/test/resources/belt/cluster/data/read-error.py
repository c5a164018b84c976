"""Makes reads of a file fail, from the second one on, until this process ends. read-error.py FILE once|always

Prints "ready", then "failed" for each read that failed. The error is EIO from Linux 6.14 on, and EPERM before.
"""
import ctypes
import errno
import itertools
import os
import struct
import sys

FAN_CLASS_PRE_CONTENT, FAN_MARK_ADD, FAN_ACCESS_PERM, FAN_ALLOW, FAN_DENY = 8, 1, 0x20000, 1, 2
EVENT = struct.Struct("IBBHQii")

path, mode = sys.argv[1:]
libc = ctypes.CDLL(None, use_errno=True)
group = libc.fanotify_init(FAN_CLASS_PRE_CONTENT, os.O_RDONLY)
if group < 0 or libc.fanotify_mark(group, FAN_MARK_ADD, ctypes.c_uint64(FAN_ACCESS_PERM), -1, os.fsencode(path)) < 0:
    sys.exit(f"fanotify: {os.strerror(ctypes.get_errno())}")
os.utime(path)  # an incremental backup has to read it again
print("ready", flush=True)

for count in itertools.count():
    file = EVENT.unpack(os.read(group, EVENT.size))[5]
    if count == 0 or (count > 1 and mode == "once"):
        os.write(group, struct.pack("iI", file, FAN_ALLOW))
    else:
        print("failed", flush=True)
        try:
            os.write(group, struct.pack("iI", file, FAN_DENY | errno.EIO << 24))
        except OSError:
            os.write(group, struct.pack("iI", file, FAN_DENY))
    os.close(file)
