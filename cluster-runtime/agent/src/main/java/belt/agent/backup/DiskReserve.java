package belt.agent.backup;

import java.nio.file.Path;

/// Keeps a fifth of a disk's free space for the running services while a backup or snapshot writes to it. It looks at the disk itself, because the
/// schedules of a node's jobs often coincide. Not thread-safe.
final class DiskReserve implements Programs.Guard {
    private final Path directory;
    private final long freeBytes;
    private final String subject;
    private boolean reached;

    DiskReserve(Path directory) {
        this(directory, "the data that is not uploaded yet");
    }

    /// @param subject what is written, for the message
    DiskReserve(Path directory, String subject) {
        this.subject = subject;
        this.directory = directory;
        this.freeBytes = directory.toFile().getUsableSpace();
    }

    @Override
    public void check() throws BackupFailure {
        require(0);
    }

    void require(long bytes) throws BackupFailure {
        if (directory.toFile().getUsableSpace() - bytes < freeBytes / 5) {
            reached = true;
            throw new BackupFailure(
                    "%s needs more than 80%% of the %d MiB that are free in %s; add disk space to the node"
                            .formatted(subject, freeBytes >> 20, directory.getParent()));
        }
    }

    boolean wasReached() {
        return reached;
    }
}
