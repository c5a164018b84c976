"""Stores row numbers in /data and acknowledges each one once it is on the disk. writer.py mapped|journal|sqlite

A request on /tmp/writer.sock is a line with a number, or "list". The image has only the modules that build-context.sh copies.
"""
import _signal
import _socket
import _sqlite3
import mmap
import os
import sys


def open_file(name):
    return os.open("/data/" + name, os.O_RDWR | os.O_CREAT)


def map_file(name, size):
    file = open_file(name)
    os.posix_fallocate(file, 0, size)
    return mmap.mmap(file, size)


class Mapped:
    """One byte for each row in a mapped file.

    A second mapping holds the last row and is synced only at shutdown. Its page stays dirty, so writes to it do not
    update the file's timestamps, and a copy that relies on those misses them.
    """

    def __init__(self):
        self.rows = map_file("rows", 1 << 20)
        self.last = map_file("last", 8)
        self.last_at_shutdown = open_file("last-at-shutdown")

    def add(self, row):
        self.last[:] = row.to_bytes(8, "big")
        self.rows[row] = 1
        self.rows.flush()

    def list(self):
        if self.last[:] < os.pread(self.last_at_shutdown, 8, 0):
            return ["a mapped page that was synced at shutdown is out of date"]
        return [row for row in range(self.rows.rfind(b"\1") + 1) if self.rows[row]]

    def close(self):
        self.last.flush()
        os.pwrite(self.last_at_shutdown, self.last[:], 0)
        os.fsync(self.last_at_shutdown)


class Journal:
    """Eight bytes for each row, appended to a file."""

    def __init__(self):
        self.file = open_file("journal")
        self.size = os.fstat(self.file).st_size

    def add(self, row):
        self.size += os.pwrite(self.file, row.to_bytes(8, "big"), self.size)
        os.fdatasync(self.file)

    def list(self):
        data = os.pread(self.file, self.size, 0)
        return [int.from_bytes(data[at:at + 8], "big") for at in range(0, len(data), 8)]

    def close(self):
        os.close(self.file)


class Sqlite:
    """A table in WAL mode. The recent rows are only in the log, also after a shutdown."""

    def __init__(self):
        self.db = _sqlite3.connect("/data/app.db", isolation_level=None)
        self.db.executescript("""
            pragma journal_mode=wal; pragma synchronous=full; pragma wal_autocheckpoint=100;
            create table if not exists rows (id integer primary key)""")

    def add(self, row):
        self.db.execute("insert into rows values (?)", (row,))

    def list(self):
        problems = [text for (text,) in self.db.execute("pragma integrity_check") if text != "ok"]
        return problems or [row for (row,) in self.db.execute("select id from rows")]

    def close(self):
        if sys.exc_info()[0] is SystemExit:
            os._exit(0)


def serve(store, connection):
    with open(connection) as requests, open(os.dup(connection), "w") as replies:
        for request in requests:
            if request == "list\n":
                print(*store.list(), sep=",", file=replies, flush=True)
            else:
                store.add(int(request))
                print(int(request), file=replies, flush=True)


def main():
    store = {"mapped": Mapped, "journal": Journal, "sqlite": Sqlite}[sys.argv[1]]()
    _signal.signal(_signal.SIGINT, lambda *_: sys.exit())
    listener = _socket.socket(_socket.AF_UNIX)
    if os.path.exists("/tmp/writer.sock"):  # the container was restarted
        os.unlink("/tmp/writer.sock")
    listener.bind("/tmp/writer.sock")
    listener.listen()
    try:
        while True:
            serve(store, listener._accept()[0])
    finally:
        store.close()


main()
