package belt.agent.bind;

import belt.core.AtomicFile;
import belt.core.Sha256;
import belt.core.tar.TarEntry;
import belt.core.tar.TarInput;
import belt.linux.Command;
import belt.model.ProjectMount;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A private directory in which entries are prepared before they are moved into place. Entries are not nested here, so each can move on its own.
final class Staging implements AutoCloseable {
    private final Path directory;
    private final List<TreeEntry> entries = new ArrayList<>();

    /// Discards what an interrupted attempt has left.
    Staging(Path directory) throws IOException {
        this.directory = directory;
        delete(directory);
        Files.createDirectories(
                directory,
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }

    /// Parents come before their children.
    List<TreeEntry> entries() {
        return List.copyOf(entries);
    }

    Path file(String path) {
        return directory.resolve(Sha256.ofText(path));
    }

    void unpack(InputStream layer) throws IOException {
        var tar = new TarInput(layer);
        for (Optional<TarEntry> next = tar.next(); next.isPresent(); next = tar.next()) {
            TarEntry entry = next.get();
            if (!(entry.name() + "/").startsWith(ProjectMount.CONTENT + "/")) {
                throw new IOException("unexpected entry " + entry.name());
            }
            Path file = file(entry.name());
            String content =
                    switch (entry.type()) {
                        case DIRECTORY -> {
                            Files.createDirectory(file);
                            yield TreeEntry.DIRECTORY;
                        }
                        case SYMBOLIC_LINK ->
                                TreeEntry.LINK
                                        + Files.readSymbolicLink(
                                                Files.createSymbolicLink(
                                                        file, Path.of(entry.linkTarget())));
                        case FILE -> {
                            Files.copy(tar, file);
                            yield Sha256.ofFile(file);
                        }
                        case OTHER -> throw new IOException(entry.name() + " is a special file");
                    };
            var staged =
                    new TreeEntry(entry.name(), content, entry.mode(), entry.uid(), entry.gid());
            Files.setAttribute(file, "unix:uid", entry.uid(), LinkOption.NOFOLLOW_LINKS);
            Files.setAttribute(file, "unix:gid", entry.gid(), LinkOption.NOFOLLOW_LINKS);
            if (!staged.isLink()) {
                Files.setAttribute(file, "unix:mode", entry.mode());
            }
            entries.add(staged);
        }
    }

    /// A directory like the one that the engine creates for a missing bind source.
    Path emptyDirectory() throws IOException {
        return Files.setAttribute(Files.createTempDirectory(directory, "empty"), "unix:mode", 0755);
    }

    /// Moves the whole tree to a new path in one step, after it has reached the disk.
    void publish(Path target) throws IOException, InterruptedException {
        var tree = new ConfinedTree(directory);
        if (entries.isEmpty()) {
            tree.moveIn(emptyDirectory(), ProjectMount.CONTENT);
        }
        for (TreeEntry entry : entries) {
            tree.moveIn(file(entry.path()), entry.path());
        }
        sync();
        Files.move(directory.resolve(ProjectMount.CONTENT), target, StandardCopyOption.ATOMIC_MOVE);
        AtomicFile.syncFolder(target.resolveSibling("."));
    }

    /// One flush of the file system is much faster than one for each file.
    void sync() throws InterruptedException {
        Command.of("sync", "-f", directory.toString()).within(Duration.ofMinutes(10)).output();
    }

    @Override
    public void close() throws IOException {
        delete(directory);
    }

    static void delete(Path tree) throws IOException {
        if (Files.exists(tree, LinkOption.NOFOLLOW_LINKS)) {
            try (Stream<Path> files = Files.walk(tree)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }
}
