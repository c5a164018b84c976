package belt.operations.applications.copy;

import belt.core.FileFailure;
import belt.core.RandomId;
import belt.core.tar.TarEntry;
import belt.core.tar.TarInput;
import belt.operations.applications.bind.Dumps;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// Extracts an archive from a container, which is not trusted. Nothing is written outside the destination or through a symbolic link, no
/// devices or set-user-ID files are created, and a file is replaced only after it has arrived completely. Workspaces are skipped.
/// Used once.
final class Extraction {
    private final Path destination;
    private final Predicate<TarEntry> wanted;
    private final Set<String> files = new HashSet<>();
    private final Deque<TarEntry> createdDirectories = new ArrayDeque<>();

    /// For each file that was written, whether it is new.
    private final Map<String, Boolean> written = new HashMap<>();

    private boolean skippedWorkspace;
    private Path archiveRoot = Path.of("/");

    /// @param destination the path of the archive's first entry
    /// @param wanted is asked once for each entry, which is named relative to the first
    Extraction(Path destination, Predicate<TarEntry> wanted) {
        this.destination = destination;
        this.wanted = wanted;
    }

    void run(InputStream archive) throws IOException {
        var tar = new TarInput(archive);
        Optional<TarEntry> next = tar.next();
        archiveRoot = parse(next.orElseThrow(() -> new IOException("the archive is empty")).name());
        for (; next.isPresent(); next = tar.next()) {
            TarEntry entry = next.get().withName(relative(next.get().name()));
            if (LocalTree.isInWorkspace(entry.name())) {
                skippedWorkspace = true;
                continue;
            }
            if (entry.isFile()) {
                files.add(entry.name());
            }
            if (wanted.test(entry)) {
                write(entry, tar);
            }
        }
        // Last, because a directory may be read-only.
        for (TarEntry directory : createdDirectories) {
            setAttributes(resolve(directory.name()), directory);
        }
    }

    boolean skippedWorkspace() {
        return skippedWorkspace;
    }

    /// Keeps the dumps among the extracted files out of images.
    void rememberDumps(Dumps dumps) throws IOException {
        if (!written.isEmpty() && Files.exists(destination)) {
            dumps.remember(
                    dumps.select(
                            destination.toRealPath(),
                            written.keySet(),
                            name -> written.getOrDefault(name, false),
                            _ -> false));
        }
    }

    private static Path parse(String name) throws IOException {
        if (("/" + name + "/").contains("/../")) {
            throw outside(name);
        }
        try {
            return Path.of("/", name).normalize();
        } catch (InvalidPathException e) {
            throw new IOException("invalid file name " + name, e);
        }
    }

    private String relative(String name) throws IOException {
        Path path = parse(name);
        if (!path.startsWith(archiveRoot)) {
            throw outside(name);
        }
        return archiveRoot.relativize(path).toString();
    }

    private static IOException outside(String name) {
        return new IOException(name + " leads outside the copied directory");
    }

    /// The local path of an entry.
    ///
    /// @throws IOException if one of its parents is a symbolic link
    Path resolve(String name) throws IOException {
        Path path = destination.resolve(name);
        for (Path parent = path.getParent();
                parent != null && parent.startsWith(destination);
                parent = parent.getParent()) {
            if (Files.isSymbolicLink(parent)) {
                throw outside(name);
            }
        }
        return path;
    }

    private void write(TarEntry entry, InputStream content) throws IOException {
        Path path = resolve(entry.name());
        if (entry.type() == TarEntry.Type.DIRECTORY) {
            if (!Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
                Files.createDirectory(
                        path,
                        PosixFilePermissions.asFileAttribute(
                                PosixFilePermissions.fromString("rwx------")));
                createdDirectories.push(entry);
            }
        } else if (entry.type() != TarEntry.Type.OTHER || entry.isHardLink()) {
            Path temporary = path.resolveSibling(".belt-copy-" + RandomId.next());
            try {
                create(temporary, entry, content);
                written.put(entry.name(), Files.notExists(path));
                Files.move(temporary, path, StandardCopyOption.ATOMIC_MOVE);
            } catch (FileSystemException e) {
                throw new IOException(path + ": " + FileFailure.reason(e), e);
            } finally {
                Files.deleteIfExists(temporary);
            }
        } else if (entry.name().isEmpty()) {
            throw new IOException("not a regular file or directory");
        }
    }

    private void create(Path path, TarEntry entry, InputStream content) throws IOException {
        if (entry.isFile()) {
            Files.createFile(
                    path,
                    PosixFilePermissions.asFileAttribute(
                            PosixFilePermissions.fromString("rw-------")));
            try (OutputStream out = Files.newOutputStream(path)) {
                content.transferTo(out);
            }
            setAttributes(path, entry);
        } else if (entry.isHardLink()) {
            String original = relative(entry.linkTarget());
            if (!files.contains(original) || Files.isSymbolicLink(resolve(original))) {
                throw outside(entry.name());
            }
            Files.createLink(path, resolve(original));
        } else {
            Files.createSymbolicLink(path, Path.of(entry.linkTarget()));
        }
    }

    private static void setAttributes(Path path, TarEntry entry) throws IOException {
        Files.setLastModifiedTime(path, FileTime.from(entry.modified()));
        Files.setAttribute(path, "unix:mode", entry.mode() & 0777);
    }
}
