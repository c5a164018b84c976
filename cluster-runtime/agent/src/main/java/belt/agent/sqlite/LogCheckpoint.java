package belt.agent.sqlite;

import belt.agent.lock.KeyedLocks;
import belt.agent.problem.AgentProblem;
import belt.core.AtomicFile;
import belt.core.BeltException;
import belt.core.FileFailure;
import belt.core.Sha256;
import belt.core.tar.TarEntry;
import belt.engine.MountedFiles;
import belt.engine.VolumeCatalog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Completes the SQLite databases that a stopped container mounts as single files, as SQLite does when it closes them. Their latest commits
/// are otherwise only in the container's layer. Thread-safe: each database has a lock.
public record LogCheckpoint(VolumeCatalog catalog) {
    private static final Logger LOG = LoggerFactory.getLogger(LogCheckpoint.class);
    private static final KeyedLocks DATABASES = new KeyedLocks();
    private static final String SUFFIX = "-wal";

    /// Applies each log and then empties it, so that the container cannot replay it later. Does nothing unless the container has exited.
    ///
    /// @param id the container's ID or name
    public void run(String id) throws IOException, InterruptedException {
        MountedFiles.Container container =
                files().find(id).filter(MountedFiles.Container::exited).orElse(null);
        if (container == null) {
            return;
        }
        for (MountedFiles.FileMount mount : container.files()) {
            if (container.targets().stream()
                    .noneMatch(Path.of(mount.target() + SUFFIX)::startsWith)) {
                DATABASES.with(
                        mount.source().toString(),
                        () -> {
                            checkpoint(id, container, mount);
                            return true;
                        });
            }
        }
    }

    /// Like {@link #run}, but tolerates a container whose files the engine cannot read, which would otherwise never be removed.
    ///
    /// @throws BeltException.Unreachable if a database may be incomplete, so that the caller tries again
    public void runIfReadable(String id) throws InterruptedException {
        try {
            run(id);
        } catch (IOException e) {
            throw new BeltException.Unreachable(
                    AgentProblem.VOLUME_COPY,
                    "cannot save the write-ahead log of container "
                            + id
                            + ": "
                            + FileFailure.reason(e),
                    e);
        } catch (BeltException.Unreachable e) {
            throw e;
        } catch (BeltException e) {
            LOG.warn("cannot check container {} for write-ahead logs: {}", id, e.getMessage());
        }
    }

    private void checkpoint(
            String id, MountedFiles.Container container, MountedFiles.FileMount mount)
            throws IOException, InterruptedException {
        String log = mount.target() + SUFFIX;
        if (files().findFile(id, log).filter(file -> file.sizeBytes() > 0).isEmpty()) {
            return;
        }
        Path directory =
                Files.createDirectories(
                        catalog.dataRoot().resolve("belt-wal"),
                        PosixFilePermissions.asFileAttribute(
                                PosixFilePermissions.fromString("rwx------")));
        // While the copy exists, a newer database is the result of an interrupted checkpoint.
        Path copy = directory.resolve(Sha256.ofText(mount.source() + " " + container.startedAt()));
        if ((Files.notExists(copy)
                        && Files.getLastModifiedTime(mount.source())
                                .toInstant()
                                .isAfter(container.finishedAt()))
                || isOpenElsewhere(mount.source(), container.finishedAt())) {
            LOG.warn("not applying {} of container {}: the database has another writer", log, id);
            return;
        }
        Optional<TarEntry> file = files().copyFile(id, log, copy);
        AtomicFile.syncFolder(directory);
        if (file.isPresent()
                && files().find(id)
                        .filter(now -> now.startedAt().equals(container.startedAt()))
                        .isPresent()
                && WriteAheadLog.apply(copy, mount.source())) {
            files().truncateFile(id, log, file.get());
            LOG.info("applied {} of container {} to {}", log, id, mount.source());
        }
        Files.deleteIfExists(copy);
    }

    /// Mixing the logs of two containers would corrupt the database.
    private boolean isOpenElsewhere(Path database, Instant finishedAt)
            throws IOException, InterruptedException {
        for (String id : files().running()) {
            MountedFiles.Container other = files().find(id).orElse(null);
            if (other == null) {
                continue;
            }
            boolean successor = other.startedAt().isAfter(finishedAt);
            for (MountedFiles.FileMount mount : other.files()) {
                if (mount.source().equals(database)
                        && files().findFile(id, mount.target() + SUFFIX)
                                .filter(log -> successor || log.sizeBytes() > 0)
                                .isPresent()) {
                    return true;
                }
            }
        }
        return false;
    }

    private MountedFiles files() {
        return catalog.mountedFiles();
    }
}
