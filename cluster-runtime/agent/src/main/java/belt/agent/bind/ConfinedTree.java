package belt.agent.bind;

import belt.core.Sha256;
import belt.linux.Command;
import belt.model.DatabaseFiles;
import belt.model.ProjectMount;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.security.DigestInputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Accesses a directory that containers may be writing to. No operation follows a link, so a container cannot redirect one to the node's files.
record ConfinedTree(Path root) {
    /// The content of an entry that does not exist.
    static final String MISSING = "";

    private static final String RELOCATE =
            """
            cd "$1" && [ "$(pwd -P)" = "$1" ] && mv -T "$2" "$3" || exit
            [ -L "$3" ] || [ ! -f "$3" ] || sync "$3"
            """;

    private interface Operation<T> {
        T run(SecureDirectoryStream<Path> parent, Path name) throws IOException;
    }

    Optional<PosixFileAttributes> find(String path) throws IOException {
        try {
            return Optional.of(at(path, (parent, name) -> view(parent, name).readAttributes()));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        }
    }

    /// As {@link TreeEntry#content}, or {@link #MISSING}.
    String content(String path) throws IOException {
        PosixFileAttributes found = find(path).orElse(null);
        if (found == null) {
            return MISSING;
        }
        if (found.isSymbolicLink()) {
            return TreeEntry.LINK + Files.readSymbolicLink(root.resolve(path));
        }
        if (!found.isRegularFile()) {
            return found.isDirectory() ? TreeEntry.DIRECTORY : "special";
        }
        return at(
                path,
                (parent, name) -> {
                    try (var in =
                            new DigestInputStream(
                                    Channels.newInputStream(
                                            parent.newByteChannel(
                                                    name,
                                                    Set.of(
                                                            StandardOpenOption.READ,
                                                            LinkOption.NOFOLLOW_LINKS))),
                                    Sha256.algorithm())) {
                        in.transferTo(OutputStream.nullOutputStream());
                        return HexFormat.of().formatHex(in.getMessageDigest().digest());
                    }
                });
    }

    /// Atomically moves an entry into the tree.
    void moveIn(Path from, String path) throws IOException {
        try {
            at(
                    path,
                    (parent, name) -> {
                        parent.move(from.toAbsolutePath(), parent, name);
                        return true;
                    });
        } catch (AtomicMoveNotSupportedException _) {
            crossFileSystems(path, from, true);
        }
    }

    /// Moves an entry within the tree. The directory of the destination must exist.
    void move(String from, String to) throws IOException {
        try {
            at(
                    from,
                    (source, name) ->
                            at(
                                    to,
                                    (target, newName) -> {
                                        source.move(name, target, newName);
                                        return true;
                                    }));
        } catch (AtomicMoveNotSupportedException _) {
            boolean inward = findOriginal(to).isPresent();
            crossFileSystems(inward ? to : from, locate(inward ? from : to), inward);
        }
    }

    /// Creates the missing directories above a path.
    void createParents(String path, Staging staging) throws IOException {
        for (String parent : parents(path)) {
            if (find(parent).isEmpty()) {
                moveIn(staging.emptyDirectory(), parent);
            }
        }
    }

    /// The names in a directory; none if the path is anything else.
    List<String> list(String path) throws IOException {
        if (find(path).filter(PosixFileAttributes::isDirectory).isEmpty()) {
            return List.of();
        }
        return at(
                path,
                (parent, name) -> {
                    var names = new ArrayList<String>();
                    try (DirectoryStream<Path> children =
                            parent.newDirectoryStream(name, LinkOption.NOFOLLOW_LINKS)) {
                        children.forEach(child -> names.add(String.valueOf(child.getFileName())));
                    }
                    return names;
                });
    }

    /// The first bytes of a regular file; none if the path is anything else.
    byte[] head(String path) throws IOException {
        if (find(path).filter(PosixFileAttributes::isRegularFile).isEmpty()) {
            return new byte[0];
        }
        return at(
                path,
                (parent, name) -> {
                    try (InputStream in =
                            Channels.newInputStream(
                                    parent.newByteChannel(
                                            name,
                                            Set.of(
                                                    StandardOpenOption.READ,
                                                    LinkOption.NOFOLLOW_LINKS)))) {
                        return in.readNBytes(DatabaseFiles.HEAD_BYTES);
                    }
                });
    }

    /// Whether a path and everything in it have exactly the content of the entries.
    boolean matches(String path, NavigableMap<String, TreeEntry> entries) throws IOException {
        TreeEntry own = entries.get(path);
        if (own == null) {
            return find(path).isEmpty();
        }
        var expected = new ArrayList<>(TreeEntry.below(path, entries).values());
        expected.addFirst(own);
        for (TreeEntry entry : expected) {
            if (!list(entry.path()).stream()
                            .allMatch(name -> entries.containsKey(entry.path() + "/" + name))
                    || !content(entry.path()).equals(entry.content())) {
                return false;
            }
        }
        return true;
    }

    /// Whether a path exists and is anything but an empty directory.
    boolean hasContent(String path) throws IOException {
        return find(path).filter(found -> !found.isDirectory()).isPresent()
                || !list(path).isEmpty();
    }

    void deleteRecursively(String path) throws IOException {
        for (String name : list(path)) {
            deleteRecursively(path + "/" + name);
        }
        delete(path);
    }

    boolean hasOwnerOf(TreeEntry entry) throws IOException {
        return Files.readAttributes(locate(entry.path()), "unix:uid,gid", LinkOption.NOFOLLOW_LINKS)
                .equals(Map.of("uid", entry.uid(), "gid", entry.gid()));
    }

    void copyOwner(Path from, String path) throws IOException {
        PosixFileAttributes wanted = Files.readAttributes(from, PosixFileAttributes.class);
        at(
                path,
                (parent, name) -> {
                    view(parent, name).setOwner(wanted.owner());
                    view(parent, name).setGroup(wanted.group());
                    return true;
                });
    }

    void copyPermissions(Path from, String path) throws IOException {
        at(
                path,
                (parent, name) -> {
                    view(parent, name).setPermissions(Files.getPosixFilePermissions(from));
                    return true;
                });
    }

    /// Leaves a directory that is not empty.
    void delete(String path) throws IOException {
        at(
                path,
                (parent, name) -> {
                    try {
                        if (view(parent, name).readAttributes().isDirectory()) {
                            parent.deleteDirectory(name);
                        } else {
                            parent.deleteFile(name);
                        }
                        return true;
                    } catch (DirectoryNotEmptyException _) {
                        return false;
                    }
                });
    }

    /// The directories above a path, the outermost first.
    static List<String> parents(String path) {
        return IntStream.range(0, path.length())
                .filter(i -> path.charAt(i) == '/')
                .mapToObj(i -> path.substring(0, i))
                .toList();
    }

    private <T> T at(String path, Operation<T> operation) throws IOException {
        if (Stream.of(path.split("/", -1)).anyMatch(Set.of("", ".", "..")::contains)) {
            throw new IOException("invalid path " + path);
        }
        Path start = root;
        Path relative = Path.of(path);
        Path original = findOriginal(path).orElse(null);
        if (original != null) {
            start = Objects.requireNonNull(original.getRoot());
            relative = start.relativize(locate(path));
        }
        try (DirectoryStream<Path> top = Files.newDirectoryStream(start)) {
            return descend((SecureDirectoryStream<Path>) top, relative, operation);
        }
    }

    /// The {@link AdoptedContent} that contains a path. This is the only link that is followed.
    private Optional<Path> findOriginal(String path) throws IOException {
        return Path.of(path).startsWith(ProjectMount.CONTENT)
                ? new AdoptedContent(root).find()
                : Optional.empty();
    }

    private Path locate(String path) throws IOException {
        return findOriginal(path)
                .map(original -> Path.of(original + path.substring(ProjectMount.CONTENT.length())))
                .orElse(root.resolve(path));
    }

    /// Adopted content may be on another file system. Entries then pass through a temporary directory there, so that they still appear and
    /// disappear in one step.
    private void crossFileSystems(String path, Path outside, boolean inward) throws IOException {
        Path original =
                findOriginal(path)
                        .orElseThrow(() ->
                                new IOException("cannot move " + path + " to another file system"));
        Path transit =
                Files.createTempDirectory(
                        Files.isDirectory(original) ? original : original.resolveSibling("."),
                        ".belt-");
        // Containers can replace the temporary directory too.
        var node = new ConfinedTree(Path.of("/"));
        String directory = transit.normalize().toString().substring(1);
        String entry = directory + "/entry";
        String inside = locate(path).toString().substring(1);
        try {
            if (inward) {
                relocate(transit, outside.toAbsolutePath().toString(), "entry");
                node.move(entry, inside);
            } else {
                node.move(inside, entry);
                relocate(transit, "entry", outside.toAbsolutePath().toString());
            }
        } finally {
            if (inward || node.find(entry).isEmpty()) {
                node.deleteRecursively(directory);
            }
        }
    }

    /// Relative paths start in the directory, which is verified after it has been entered.
    private static void relocate(Path directory, String from, String to) throws IOException {
        try {
            Command.of("sh", "-c", RELOCATE, "sh", directory.normalize().toString(), from, to)
                    .within(Duration.ofHours(1))
                    .output();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("moving " + from + " was interrupted", e);
        }
    }

    private static <T> T descend(
            SecureDirectoryStream<Path> parent, Path path, Operation<T> operation)
            throws IOException {
        Path name = path.getName(0);
        if (path.getNameCount() == 1) {
            return operation.run(parent, name);
        }
        if (!view(parent, name).readAttributes().isDirectory()) {
            throw new NoSuchFileException(path.toString());
        }
        try (SecureDirectoryStream<Path> child =
                parent.newDirectoryStream(name, LinkOption.NOFOLLOW_LINKS)) {
            return descend(child, path.subpath(1, path.getNameCount()), operation);
        }
    }

    private static PosixFileAttributeView view(SecureDirectoryStream<Path> parent, Path name) {
        return parent.getFileAttributeView(
                name, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
    }
}
