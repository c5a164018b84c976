package belt.linux;

import belt.core.BeltException;
import belt.core.Deadline;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/// A lock between processes (and threads) on this host: `flock` on a file that names the holder. The kernel releases it
/// when the holder dies. Java's own `FileChannel.lock` is unsuitable, since closing any other channel on the file in
/// the same process drops it (POSIX record locks).
///
/// The file may be removed by the holder, with {@link #remove}; waiting callers then detect this and create a new one.
public final class FileLock implements AutoCloseable {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private final Path file;
    private final int fd;

    private FileLock(Path file, int fd) {
        this.file = file;
        this.fd = fd;
    }

    /// Takes the lock, waiting for its current holder until the deadline.
    ///
    /// @param file the lock's file; its folder is created if missing
    /// @param holder the text shown to waiting callers, for example `belt up (process 812)`; one line
    /// @throws BeltException.Conflict naming the holder when the deadline passed
    public static FileLock take(Path file, String holder, Duration timeout)
            throws InterruptedException {
        Deadline deadline = Deadline.in(timeout);
        int[] got = {-1};
        if (!deadline.await(POLL_INTERVAL, () -> (got[0] = attempt(file)) >= 0)) {
            throw new BeltException.Conflict(
                            LinuxProblem.LOCK_HELD, file + " is held by " + holderOf(file))
                    .withDetail("waited " + timeout.toSeconds() + " s for it");
        }
        var lock = new FileLock(file, got[0]);
        lock.sign(holder);
        return lock;
    }

    /// Removes the file and releases the lock.
    public void remove() {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw new BeltException.OperationFailed(
                    LinuxProblem.FILE, file + " cannot be removed", e);
        }
    }

    @Override
    public void close() {
        Native.close(fd);
    }

    private static int attempt(Path file) {
        makeFolder(file);
        // Anyone who can read the file can also hold the lock.
        int fd = Native.open(file.toString(), Native.O_RDWR_CREATE_CLOEXEC, 0600);
        if (fd == -Native.ENOENT) {
            return -1; // its folder was removed between the two steps: try again
        }
        if (fd < 0) {
            throw new BeltException.OperationFailed(
                    LinuxProblem.FILE, file + " cannot be opened: errno " + -fd);
        }
        int result = Native.flock(fd, Native.LOCK_EXCLUSIVE_NONBLOCKING);
        if (result == 0 && isStill(file, fd)) {
            return fd;
        }
        Native.close(fd);
        if (result < 0 && -result != Native.EWOULDBLOCK && -result != Native.EINTR) {
            throw new BeltException.OperationFailed(
                    LinuxProblem.FILE, file + " cannot be locked: errno " + -result);
        }
        return -1;
    }

    /// Whether the locked file still is the one at this path.
    private static boolean isStill(Path file, int fd) {
        try {
            return Files.isSameFile(file, Path.of("/proc/self/fd/" + fd));
        } catch (IOException e) {
            return false;
        }
    }

    private static void makeFolder(Path file) {
        try {
            Path folder = file.toAbsolutePath().getParent();
            if (folder != null) {
                Files.createDirectories(folder);
            }
        } catch (IOException e) {
            throw new BeltException.OperationFailed(
                    LinuxProblem.FILE, "cannot create the parent directory of " + file, e);
        }
    }

    private void sign(String holder) {
        try {
            Files.writeString(file, holder + "\n");
        } catch (IOException e) {
            // The lock is held anyway; only its holder's name is missing.
            return;
        }
    }

    private static String holderOf(Path file) {
        try {
            String holder = Files.readString(file, StandardCharsets.UTF_8).strip();
            return holder.isEmpty() ? "another process" : holder;
        } catch (IOException e) {
            return "another process";
        }
    }
}
