package belt.agent.bind;

import belt.core.AtomicFile;
import belt.core.Sha256;
import belt.core.tar.TarEntry;
import belt.core.tar.TarInput;
import belt.linux.Command;
import belt.model.ProjectMount;
import belt.model.image.FileIndex;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A private directory in which entries are prepared before they are moved into place. Entries are not nested here, so each can move on its own.
final class Staging implements AutoCloseable {
    private final Path directory;
    private final List<TreeEntry> entries = new ArrayList<>();
    private @Nullable PackReader packs;
    private boolean synced;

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

    /// The files of a packed image are extracted only when they are asked for.
    Path file(String path) throws IOException {
        if (packs != null) {
            packs.extract(path, this::create);
        }
        return location(path);
    }

    private Path location(String path) {
        return directory.resolve(Sha256.ofText(path));
    }

    void unpack(Layers layers, String image) throws IOException, InterruptedException {
        try (InputStream layer = layers.open(image, 0)) {
            if (FileIndex.isPacked(image)) {
                FileIndex index = FileIndex.read(layer);
                packs = new PackReader(layers, image, index);
                for (FileIndex.Entry entry : index.entries()) {
                    add(
                            entry.header(),
                            entry.digest().isEmpty() ? Sha256.ofText("") : entry.digest());
                }
                return;
            }
            var tar = new TarInput(layer);
            for (Optional<TarEntry> next = tar.next(); next.isPresent(); next = tar.next()) {
                MessageDigest digest = Sha256.algorithm();
                create(next.get(), new DigestInputStream(tar, digest));
                add(next.get(), HexFormat.of().formatHex(digest.digest()));
            }
        }
    }

    /// Takes the files that are the same in an earlier tree as hard links. Neither tree may ever be written to.
    void reuse(Path root, List<TreeEntry> earlier) {
        PackReader reader = packs;
        var same = new HashSet<>(earlier);
        for (TreeEntry entry : entries) {
            if (reader != null
                    && !entry.isDirectory()
                    && !entry.isLink()
                    && reader.isPending(entry.path())
                    && same.contains(entry)) {
                try {
                    Files.createLink(location(entry.path()), root.resolve(entry.path()));
                    reader.skip(entry.path());
                } catch (IOException _) {
                    return; // The tree is being collected, so the remaining files are extracted.
                }
            }
        }
    }

    private void add(TarEntry entry, String digest) throws IOException {
        if (!(entry.name() + "/").startsWith(ProjectMount.CONTENT + "/")) {
            throw new IOException("unexpected entry " + entry.name());
        }
        String content =
                switch (entry.type()) {
                    case DIRECTORY -> TreeEntry.DIRECTORY;
                    case SYMBOLIC_LINK -> TreeEntry.LINK + Path.of(entry.linkTarget());
                    case FILE -> digest;
                    case OTHER -> throw new IOException(entry.name() + " is a special file");
                };
        entries.add(new TreeEntry(entry.name(), content, entry.mode(), entry.uid(), entry.gid()));
    }

    private void create(TarEntry entry, InputStream content) throws IOException {
        Path file = location(entry.name());
        switch (entry.type()) {
            case DIRECTORY -> Files.createDirectory(file);
            case SYMBOLIC_LINK -> Files.createSymbolicLink(file, Path.of(entry.linkTarget()));
            case FILE, OTHER -> write(file, content, entry.sizeBytes());
        }
        Files.setAttribute(file, "unix:uid", entry.uid(), LinkOption.NOFOLLOW_LINKS);
        Files.setAttribute(file, "unix:gid", entry.gid(), LinkOption.NOFOLLOW_LINKS);
        if (entry.type() != TarEntry.Type.SYMBOLIC_LINK) {
            Files.setAttribute(file, "unix:mode", entry.mode());
        }
    }

    private void write(Path file, InputStream content, long sizeBytes) throws IOException {
        try (FileChannel out =
                FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            if (out.transferFrom(Channels.newChannel(content), 0, sizeBytes) != sizeBytes) {
                throw new EOFException("the layer ends in the middle of a file");
            }
            if (synced) {
                out.force(true);
            }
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
        synced = true;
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
