package belt.agent.exec;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A position in a {@link TaskLog} that survives its rotation. The cursor keeps its files open, so that they stay readable and their inode
/// numbers stay unique. A slow reader misses only the files that were created and deleted between two calls of {@link #refresh}.
final class LogCursor implements AutoCloseable {
    /// @param initial whether it existed when the cursor started, so that older files were not missed
    private record OpenFile(Object inode, Lines lines, boolean initial) {}

    private final TaskLog log;

    /// Oldest first. The last file stays open at its end, because it may grow.
    private final Deque<OpenFile> files = new ArrayDeque<>();

    private boolean started;
    private boolean atFirstLine = true;
    private long rotation = -1;
    private boolean gap;
    private boolean olderFiles;

    LogCursor(TaskLog log) {
        this.log = log;
    }

    /// Opens the files that are newer than those which the cursor has seen.
    void refresh() throws IOException {
        while (true) {
            Object current = findInode(log.current());
            if (current != null && isOpen(current)) {
                return;
            }
            Object previous = findInode(log.previous());
            // A rotation between the two lookups makes them equal, or fails one of the opens.
            if (open(log.previous(), previous) && open(log.current(), current)) {
                started = true;
                return;
            }
        }
    }

    /// @return false if the path no longer refers to the inode
    private boolean open(Path path, @Nullable Object inode) throws IOException {
        if (inode == null || isOpen(inode)) {
            return Objects.equals(inode, findInode(path));
        }
        Lines lines;
        try {
            lines = new Lines(path);
        } catch (NoSuchFileException _) {
            return false;
        }
        if (!inode.equals(findInode(path))) {
            lines.close();
            return false;
        }
        files.addLast(new OpenFile(inode, lines, !started));
        return true;
    }

    private boolean isOpen(Object inode) {
        return files.stream().anyMatch(file -> file.inode().equals(inode));
    }

    /// The next line of the open files; null at the end of the last one.
    byte @Nullable [] next() throws IOException {
        while (!files.isEmpty()) {
            byte[] line = files.getFirst().lines().next();
            if (line != null && atFirstLine) {
                long number = TaskLog.rotationOf(line);
                gap |= !files.getFirst().initial() && number > rotation + 1;
                olderFiles |= rotation < 0 && number > 0;
                rotation = number;
                atFirstLine = false;
            }
            if (line != null || files.size() == 1) {
                return line;
            }
            files.removeFirst().lines().close();
            atFirstLine = true;
        }
        return null;
    }

    /// Whether files were missed since the last call.
    ///
    /// @param fromBeginning whether files that were deleted before the cursor started count too
    boolean takeGap(boolean fromBeginning) {
        boolean missed = gap || (fromBeginning && olderFiles);
        gap = false;
        olderFiles = false;
        return missed;
    }

    /// Whether the log has grown since {@link #next} returned null.
    boolean hasGrown() throws IOException {
        Object current = findInode(log.current());
        return (current != null && !isOpen(current))
                || (!files.isEmpty() && files.getLast().lines().hasUnreadBytes());
    }

    private static @Nullable Object findInode(Path file) throws IOException {
        try {
            return Files.getAttribute(file, "unix:ino");
        } catch (NoSuchFileException _) {
            return null;
        }
    }

    @Override
    public void close() throws IOException {
        while (!files.isEmpty()) {
            files.removeFirst().lines().close();
        }
    }
}
