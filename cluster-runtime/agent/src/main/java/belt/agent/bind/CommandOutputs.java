package belt.agent.bind;

import belt.agent.lock.KeyedLocks;
import belt.core.BeltException;
import belt.engine.EngineProblem;
import belt.engine.MountedFiles;
import belt.engine.VolumeCatalog;
import belt.model.BindStatus;
import belt.model.DatabaseFiles;
import belt.model.ProjectMount;
import belt.model.WrittenFiles;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Finds the files that a command has written to a bind mount, and records those that were copied to a checkout.
///
/// @param locks those of {@link ProjectFiles}
public record CommandOutputs(VolumeCatalog catalog, KeyedLocks locks, InstantSource clock) {
    /// The files that were written since a container was created, but at most `age` ago.
    public WrittenFiles list(String volume, String subpath, String container, Duration age)
            throws IOException, InterruptedException {
        Instant oldest = clock.instant().minus(age);
        Instant since =
                catalog.mountedFiles()
                        .find(container)
                        .map(MountedFiles.Container::createdAt)
                        .filter(oldest::isBefore)
                        .orElse(oldest);
        boolean shared =
                catalog.writers().stream().anyMatch(writer -> writer.source().equals(volume));
        return new WrittenFiles(scan(requireData(volume), subpath, since), shared);
    }

    static List<WrittenFiles.Entry> scan(Path data, String subpath, Instant since)
            throws IOException {
        var tree = new ConfinedTree(data);
        Shipped last = ShippedFile.read(data, "");
        Map<String, TreeEntry> shipped = TreeUpdate.byPath(last.entries());
        List<BindStatus.Copy> seen = last.history().seen();
        var found = new ArrayList<WrittenFiles.Entry>();
        var paths = new ArrayDeque<>(List.of(subpath));
        for (String parent : ConfinedTree.parents(subpath)) {
            if (isDatabase(tree.list(parent))) {
                return List.of();
            }
        }
        while (!paths.isEmpty()) {
            String path = paths.pop();
            try {
                PosixFileAttributes file =
                        tree.find(path).orElseThrow(() -> new NoSuchFileException(path));
                boolean created = !file.creationTime().toInstant().isBefore(since);
                if (file.isDirectory()) {
                    List<String> names = tree.list(path);
                    if (!isDatabase(names)) {
                        names.forEach(name -> paths.add(path + "/" + name));
                    }
                } else if (file.isRegularFile()
                        && (created || !file.lastModifiedTime().toInstant().isBefore(since))) {
                    TreeEntry known = shipped.get(path);
                    if (known == null || !known.content().equals(tree.content(path))) {
                        found.add(
                                describe(
                                        tree,
                                        path,
                                        Path.of(subpath).relativize(Path.of(path)).toString(),
                                        created && known == null,
                                        known == null ? List.of() : digests(known, seen)));
                    }
                }
            } catch (NoSuchFileException _) {
                // A container has removed it.
            }
        }
        return found;
    }

    private static List<String> digests(TreeEntry base, List<BindStatus.Copy> seen) {
        return Stream.concat(
                        Stream.of(base.content()),
                        seen.stream()
                                .filter(each -> each.path().equals(base.path()))
                                .map(BindStatus.Copy::digest))
                .distinct()
                .toList();
    }

    private static boolean isDatabase(List<String> names) {
        return DatabaseFiles.isDirectory(new HashSet<>(names)::contains);
    }

    private static WrittenFiles.Entry describe(
            ConfinedTree tree, String path, String name, boolean created, List<String> known)
            throws IOException {
        String main = DatabaseFiles.mainFile(path);
        boolean journaled = false;
        for (String suffix : DatabaseFiles.JOURNALS) {
            journaled |= tree.hasContent(main + suffix);
        }
        return new WrittenFiles.Entry(
                name,
                created,
                journaled || DatabaseFiles.isFile(tree.head(main)),
                journaled,
                known);
    }

    /// Makes the copies the base of later merges: an unchanged copy is never applied, and an edited one is unless a container has written since.
    public void recordCopies(String volume, List<BindStatus.Copy> copies)
            throws IOException, InterruptedException {
        Path data = requireData(volume);
        locks.with(
                volume,
                () -> {
                    addToBase(volume, data, copies);
                    return true;
                });
    }

    static void addToBase(String volume, Path data, List<BindStatus.Copy> copies)
            throws IOException {
        Shipped last = ShippedFile.read(data, volume);
        ShipmentHistory history = last.history();
        Map<String, TreeEntry> base = TreeUpdate.byPath(last.entries());
        var owners = new HashMap<>(history.copiedBack());
        var seen = new ArrayList<>(copies);
        for (BindStatus.Copy copy : copies) {
            TreeEntry shipped = base.get(copy.path());
            if (shipped != null && shipped.mode() != TreeEntry.UNKNOWN_MODE) {
                seen.add(new BindStatus.Copy(copy.path(), shipped.content(), ""));
            }
            if (new ConfinedTree(data)
                    .find(copy.path())
                    .filter(PosixFileAttributes::isDirectory)
                    .isEmpty()) {
                base.put(
                        copy.path(),
                        new TreeEntry(copy.path(), copy.digest(), TreeEntry.UNKNOWN_MODE, 0, 0));
                owners.put(copy.path(), copy.checkout());
            }
        }
        last.withEntries(List.copyOf(base.values()))
                .withHistory(history.withCopiedBack(owners).withSeen(seen))
                .write(data);
    }

    private Path requireData(String volume) throws InterruptedException {
        return catalog.find(volume)
                .filter(_ -> volume.contains(ProjectMount.VOLUME_INFIX))
                .orElseThrow(() ->
                        new BeltException.NotFound(
                                EngineProblem.NO_SUCH, "no such bind mount: " + volume))
                .mountpoint();
    }
}
