package belt.agent.volume;

import belt.core.AtomicFile;
import belt.core.RandomId;
import belt.core.codec.MalformedException;
import belt.core.codec.RecordCodec;
import belt.engine.VolumeCatalog;
import belt.linux.Command;
import belt.model.CopyMetadata;
import java.io.IOException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The directory with a node's staged and retained copies. Each copy is a subdirectory with the file `metadata` and the directory `data`,
/// and exists only while it has both. Callers serialize all methods except {@link #emptyTrash}.
final class CopyStore {
    private static final Logger LOG = LoggerFactory.getLogger(CopyStore.class);
    private static final RecordCodec<CopyMetadata> CODEC = RecordCodec.of(CopyMetadata.class);
    private static final String NAME = "belt-copies";
    private static final String TRASH = ".removed";

    record Copy(Path directory, CopyMetadata metadata) {
        String id() {
            return String.valueOf(directory.getFileName());
        }

        Path data() {
            return directory.resolve("data");
        }

        void update(CopyMetadata changed) throws IOException {
            AtomicFile.of(directory.resolve("metadata")).write(CODEC.encode(changed));
        }
    }

    /// Copies as they are stored, with the age that could not be written.
    private final Map<Copy, Duration> unsavedAges = new HashMap<>();

    private final VolumeCatalog catalog;
    private final Path volumes;
    private final Path besideVolumes;
    private final Path amongVolumes;

    CopyStore(VolumeCatalog catalog, Path dataRoot) {
        this.catalog = catalog;
        this.volumes = dataRoot.resolve("volumes");
        this.besideVolumes = dataRoot.resolve(NAME);
        this.amongVolumes = volumes.resolve(NAME).resolve("copies");
    }

    /// A copy with damaged metadata is skipped, and therefore never deleted.
    List<Copy> list() throws IOException {
        var copies = new ArrayList<Copy>();
        for (Path directory : directories()) {
            if (!isTrash(directory) && Files.isDirectory(directory.resolve("data"))) {
                try {
                    Copy stored = read(directory);
                    copies.add(
                            new Copy(
                                    directory,
                                    stored.metadata()
                                            .withAge(
                                                    unsavedAges.getOrDefault(
                                                            stored, stored.metadata().age()))));
                } catch (IOException | MalformedException e) {
                    LOG.warn("ignoring the volume copy in {}: {}", directory, e.toString());
                }
            }
        }
        return copies;
    }

    /// Whether it has neither copies nor remains of any.
    boolean isEmpty() throws IOException {
        return directories().isEmpty();
    }

    private static Copy read(Path directory) throws IOException {
        return new Copy(directory, CODEC.decode(Files.readAllBytes(directory.resolve("metadata"))));
    }

    /// Keeps the age in memory if it cannot be written, so that copies also expire on a full disk.
    void saveAge(Copy copy, Duration age) throws IOException {
        Copy stored = read(copy.directory());
        try {
            copy.update(stored.metadata().withAge(age));
            unsavedAges.remove(stored);
        } catch (IOException _) {
            unsavedAges.put(stored, age);
        }
    }

    /// Writes the metadata of a new copy. The caller supplies its data.
    Copy add(CopyMetadata metadata) throws IOException, InterruptedException {
        return add(RandomId.next().substring(0, 12), metadata);
    }

    Copy add(String id, CopyMetadata metadata) throws IOException, InterruptedException {
        Path root = root();
        var copy = new Copy(Files.createDirectory(root.resolve(id)), metadata);
        copy.update(metadata);
        AtomicFile.syncFolder(root);
        return copy;
    }

    /// Copies must be on the same mount as the volumes. The engine takes every directory in `volumes` for a volume, so they are kept
    /// outside it, unless it is a mount of its own. Then a volume with options holds them, because the engine never prunes such a volume.
    private Path root() throws IOException, InterruptedException {
        Path probe = Files.write(createPrivate(besideVolumes).resolve(".probe"), new byte[0]);
        try {
            Files.delete(
                    Files.move(
                            probe, volumes.resolve(".belt-probe"), StandardCopyOption.ATOMIC_MOVE));
            return besideVolumes;
        } catch (AtomicMoveNotSupportedException _) {
            Files.delete(probe);
            catalog.create(NAME, Map.of(), Map.of("type", "tmpfs", "device", "tmpfs"));
            AtomicFile.syncFolder(volumes);
            return createPrivate(amongVolumes);
        }
    }

    private static Path createPrivate(Path directory) throws IOException {
        Files.createDirectories(
                directory,
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        AtomicFile.syncFolder(directory.resolveSibling("."));
        return directory;
    }

    /// Removes a copy in one step, so that a partly deleted one is never listed. {@link #emptyTrash} frees its space.
    void remove(Copy copy) throws IOException {
        rename(copy.directory(), copy.directory().resolveSibling(copy.id() + TRASH));
    }

    /// Removes the metadata that a crash left without data.
    void removeOrphans() throws IOException {
        for (Path directory : directories()) {
            if (!isTrash(directory)
                    && Files.notExists(directory.resolve("data"), LinkOption.NOFOLLOW_LINKS)) {
                rename(directory, Path.of(directory + TRASH));
            }
        }
    }

    void emptyTrash() throws IOException, InterruptedException {
        for (Path directory : directories()) {
            if (isTrash(directory)) {
                Command.Result result =
                        Command.of("rm", "-rf", directory.toString())
                                .within(Duration.ofHours(1))
                                .run();
                if (!result.succeeded()) {
                    LOG.warn(
                            "deleting {} failed: {}",
                            directory,
                            result.err().lines().findFirst().orElse(""));
                }
            }
        }
    }

    static void rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        AtomicFile.syncFolder(to.resolveSibling("."));
        AtomicFile.syncFolder(from.resolveSibling("."));
    }

    private static boolean isTrash(Path directory) {
        return directory.toString().endsWith(TRASH);
    }

    private List<Path> directories() throws IOException {
        var found = new ArrayList<Path>();
        for (Path root : List.of(besideVolumes, amongVolumes)) {
            if (!Files.notExists(root)) {
                try (Stream<Path> entries = Files.list(root)) {
                    entries.filter(Files::isDirectory).sorted().forEach(found::add);
                }
            }
        }
        return found;
    }
}
