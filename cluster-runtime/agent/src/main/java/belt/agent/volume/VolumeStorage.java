package belt.agent.volume;

import belt.agent.problem.AgentProblem;
import belt.agent.volume.CopyStore.Copy;
import belt.core.BeltException;
import belt.core.FileFailure;
import belt.engine.EngineVolume;
import belt.engine.VolumeCatalog;
import belt.model.VolumeIdentity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The directories of the engine's volumes and their copies. One lock guards them; syncing, measuring and deleting data happen outside it.
final class VolumeStorage {
    static final Pattern ANONYMOUS = Pattern.compile("[0-9a-f]{64}");
    static final Duration DISK_TIMEOUT = Duration.ofHours(1);
    private static final Pattern REMOTE_TYPES =
            Pattern.compile("nfs4?|cifs|smb3|ceph|(fuse\\.)?glusterfs|lustre|tmpfs");

    private final ReentrantLock lock = new ReentrantLock();
    private volatile @Nullable CopyStore store;
    private volatile @Nullable Path dataRoot;
    private final VolumeCatalog catalog;

    VolumeStorage(VolumeCatalog catalog) {
        this.catalog = catalog;
    }

    void delete(Copy copy) throws IOException, InterruptedException {
        cancelActivation(copy);
        store().remove(copy);
    }

    /// Deletes the identity file that an interrupted activation of this copy has left.
    void cancelActivation(Copy copy) throws IOException, InterruptedException {
        Optional<Path> data =
                catalog.find(copy.metadata().volume())
                        .filter(VolumeStorage::isLocal)
                        .map(EngineVolume::mountpoint);
        if (data.isPresent()
                && IdentityFile.read(data.get())
                        .filter(file -> isStagedAs(copy, copy.metadata().volume(), file.identity()))
                        .isPresent()) {
            IdentityFile.delete(data.get());
        }
    }

    @Nullable VolumeIdentity identityOf(EngineVolume volume)
            throws IOException, InterruptedException {
        return identityOf(volume, store().list()).map(IdentityFile::identity).orElse(null);
    }

    /// The file does not count while the data that it describes is among the copies: a crash came between the file and the rename.
    static Optional<IdentityFile> identityOf(EngineVolume volume, List<Copy> copies)
            throws IOException {
        return IdentityFile.read(volume.mountpoint())
                .filter(file ->
                        Files.isDirectory(volume.mountpoint())
                                && !(Files.exists(IdentityFile.externalMark(volume.mountpoint()))
                                        && isEmpty(volume))
                                && copies.stream()
                                        .noneMatch(copy ->
                                                copy.metadata()
                                                        .isNamedBy(
                                                                volume.name(), file.identity())));
    }

    static boolean isElsewhere(Path data) throws IOException {
        return Files.isSymbolicLink(data)
                || (Files.exists(data)
                        && !Files.getAttribute(data, "unix:dev")
                                .equals(
                                        Files.getAttribute(
                                                data.resolveSibling("..").normalize(),
                                                "unix:dev")));
    }

    static boolean isStagedAs(Copy copy, String volume, VolumeIdentity identity) {
        return copy.metadata().volume().equals(volume) && identity.equals(copy.metadata().staged());
    }

    static boolean isLocal(EngineVolume volume) {
        return volume.driver().equals("local")
                && !ANONYMOUS.matcher(volume.name()).matches()
                && !REMOTE_TYPES.matcher(volume.options().getOrDefault("type", "")).matches();
    }

    static Optional<Path> dataOf(EngineVolume volume) {
        String device = volume.options().get("device");
        if (!volume.driver().equals("local")) {
            return Optional.empty();
        }
        if (device == null) {
            return Optional.of(volume.mountpoint());
        }
        return volume.options().getOrDefault("o", "").matches("(.*,)?r?bind(,.*)?")
                ? Optional.of(Path.of(device))
                : Optional.empty();
    }

    /// A volume that cannot be read is not known to be empty.
    static boolean isEmpty(EngineVolume volume) {
        Path data = dataOf(volume).orElse(null);
        if (data == null) {
            return false;
        }
        try (Stream<Path> entries = Files.list(data)) {
            return entries.findAny().isEmpty();
        } catch (NoSuchFileException _) {
            return Files.isDirectory(data.resolveSibling("."));
        } catch (IOException | UncheckedIOException _) {
            return false;
        }
    }

    CopyStore store() throws InterruptedException {
        CopyStore known = store;
        if (known == null) {
            Path root = catalog.dataRoot();
            dataRoot = root;
            known = new CopyStore(catalog, root);
            store = known;
        }
        return known;
    }

    void emptyTrash() throws InterruptedException {
        try {
            store().emptyTrash();
        } catch (IOException e) {
            throw failure("delete removed copies of volumes", e);
        }
    }

    interface Query<T> {
        T run() throws IOException, InterruptedException;
    }

    interface Update {
        void run() throws IOException, InterruptedException;
    }

    void change(String purpose, Update update) throws InterruptedException {
        locked(
                purpose,
                () -> {
                    update.run();
                    return true;
                });
    }

    <T> T locked(String purpose, Query<T> query) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            return query.run();
        } catch (IOException | UncheckedIOException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException(purpose);
            }
            throw failure(purpose, e);
        } finally {
            lock.unlock();
        }
    }

    static BeltException failure(String purpose, Exception cause) {
        return new BeltException.OperationFailed(
                AgentProblem.VOLUME_COPY,
                "cannot " + purpose + ": " + FileFailure.reason(cause),
                cause);
    }

    static BeltException conflict(String message) {
        return new BeltException.Conflict(AgentProblem.VOLUME_COPY, message);
    }

    Optional<Path> findDataRoot() {
        return Optional.ofNullable(dataRoot);
    }
}
