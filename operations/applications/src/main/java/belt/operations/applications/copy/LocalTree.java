package belt.operations.applications.copy;

import belt.core.tar.TarEntry;
import belt.core.tar.TarOutput;
import belt.operations.workspace.file.FilePrefix;
import belt.operations.workspace.state.Workspace;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// A local file or directory that is sent to a container. Sockets, pipes, devices and workspaces are left out.
///
/// @param entries parents first, named relative to the root, whose own name is empty
record LocalTree(Path root, List<TarEntry> entries) {
    /// @param included tests relative paths; an excluded directory is not read
    static LocalTree scan(Path root, Predicate<String> included) throws IOException {
        var tree = new LocalTree(root, new ArrayList<>());
        tree.add(root, included);
        return tree;
    }

    private void add(Path path, Predicate<String> included) throws IOException {
        String name = root.relativize(path).toString();
        if (isInWorkspace(name) || !included.test(name)) {
            return;
        }
        TarEntry entry = describe(name);
        if (entry.type() != TarEntry.Type.OTHER) {
            entries.add(entry);
        } else if (name.isEmpty()) {
            throw new FileSystemException(path.toString(), null, "not a regular file or directory");
        }
        if (entry.type() == TarEntry.Type.DIRECTORY) {
            try (Stream<Path> children = Files.list(path)) {
                for (Path child : children.sorted().toList()) {
                    add(child, included);
                }
            }
        } else if (entry.isFile() && !Files.isReadable(path)) {
            throw new AccessDeniedException(path.toString());
        }
    }

    /// Whether a relative path is in a directory that holds a cluster's keys. Some file systems ignore case.
    static boolean isInWorkspace(String name) {
        return ("/" + name.toLowerCase(Locale.ROOT) + "/").contains("/" + Workspace.FOLDER + "/");
    }

    /// Reads the current attributes of an entry.
    TarEntry describe(String name) throws IOException {
        Path path = root.resolve(name);
        BasicFileAttributes file =
                Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        return new TarEntry(
                name,
                type(file),
                attribute(path, "mode") & 07777,
                file.isRegularFile() ? file.size() : 0,
                file.lastModifiedTime().toInstant().truncatedTo(ChronoUnit.SECONDS),
                file.isSymbolicLink() ? Files.readSymbolicLink(path).toString() : "",
                attribute(path, "uid"),
                attribute(path, "gid"));
    }

    private static TarEntry.Type type(BasicFileAttributes file) {
        if (file.isSymbolicLink()) {
            return TarEntry.Type.SYMBOLIC_LINK;
        }
        if (file.isDirectory()) {
            return TarEntry.Type.DIRECTORY;
        }
        return file.isRegularFile() ? TarEntry.Type.FILE : TarEntry.Type.OTHER;
    }

    private static int attribute(Path path, String name) throws IOException {
        return (Integer) Files.getAttribute(path, "unix:" + name, LinkOption.NOFOLLOW_LINKS);
    }

    /// Writes a tar archive.
    ///
    /// @param rootName the name of the root in the archive
    void write(OutputStream out, String rootName) throws IOException {
        var tar = new TarOutput(out);
        for (TarEntry entry : entries) {
            Path path = root.resolve(entry.name());
            try (InputStream content =
                    entry.isFile()
                            ? new FilePrefix(path, entry.sizeBytes())
                            : InputStream.nullInputStream()) {
                tar.copyWithOwner(
                        entry.withName(
                                entry.name().isEmpty() ? rootName : rootName + "/" + entry.name()),
                        content);
            } catch (FileSystemException e) {
                // An IOException would be reported as a lost connection.
                throw ContainerCopy.failed(path, e);
            }
        }
        tar.finish();
    }
}
