package belt.agent.backup;

import belt.agent.bind.AdoptedContent;
import belt.model.ProjectMount;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/// A summary of a directory tree that changes when a file in it changes.
///
/// @param bytes the total size of its regular files
record TreeState(long bytes, long fingerprint) {
    interface Visitor {
        void visit(Path path, BasicFileAttributes attributes, Instant changed) throws IOException;
    }

    static TreeState of(Path root) throws IOException {
        var bytes = new AtomicLong();
        var fingerprint = new AtomicLong();
        walk(
                root,
                (path, attributes, changed) -> {
                    bytes.addAndGet(attributes.isRegularFile() ? attributes.size() : 0);
                    fingerprint.addAndGet(
                            Objects.hash(path, attributes.fileKey(), attributes.size(), changed));
                });
        return new TreeState(bytes.get(), fingerprint.get());
    }

    /// The space that a volume's files take. du reports an error if a file vanishes, and still prints the total.
    static long diskBytes(Path data, Programs programs) throws IOException, InterruptedException {
        String kibibytes =
                programs.run("du", "-sk", new AdoptedContent(data).find().orElse(data).toString())
                        .out()
                        .replaceFirst("(?s)\\D.*", "");
        return kibibytes.isEmpty() ? of(data).bytes() : Long.parseLong(kibibytes) * 1024;
    }

    /// Makes the final pass and the next live pass read the recently changed files again. A write through a memory mapping updates the file's times only if the
    /// page was clean, so such a file can differ from what restic has read under the same times.
    ///
    /// @param flushed a time before the whole file system was last flushed
    static void invalidateChangedSince(Path root, Instant flushed) throws IOException {
        walk(
                root,
                (path, attributes, changed) -> {
                    if (attributes.isRegularFile() && !changed.isBefore(flushed)) {
                        // Setting the same times again updates only the ctime.
                        Files.getFileAttributeView(
                                        path,
                                        BasicFileAttributeView.class,
                                        LinkOption.NOFOLLOW_LINKS)
                                .setTimes(
                                        attributes.lastModifiedTime(),
                                        attributes.lastAccessTime(),
                                        null);
                    }
                });
    }

    /// Visits a directory before its entries, and the original of adopted content in place of its link.
    static void walk(Path root, Visitor visitor) throws IOException {
        Files.walkFileTree(
                root,
                new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult preVisitDirectory(
                            Path path, BasicFileAttributes attributes) throws IOException {
                        return visitFile(path, attributes);
                    }

                    @Override
                    public FileVisitResult visitFile(Path path, BasicFileAttributes attributes)
                            throws IOException {
                        if (Thread.currentThread().isInterrupted()) {
                            throw new InterruptedIOException();
                        }
                        Optional<Path> original =
                                attributes.isSymbolicLink()
                                                && path.endsWith("_data/" + ProjectMount.CONTENT)
                                                && path.getNameCount() <= root.getNameCount() + 1
                                        ? new AdoptedContent(
                                                        Objects.requireNonNull(path.getParent()))
                                                .find()
                                        : Optional.empty();
                        if (original.isPresent()) {
                            walk(original.get(), visitor);
                            return FileVisitResult.CONTINUE;
                        }
                        try {
                            visitor.visit(
                                    path,
                                    attributes,
                                    ((FileTime)
                                                    Files.getAttribute(
                                                            path,
                                                            "unix:ctime",
                                                            LinkOption.NOFOLLOW_LINKS))
                                            .toInstant());
                            return FileVisitResult.CONTINUE;
                        } catch (IOException e) {
                            return visitFileFailed(path, e);
                        }
                    }

                    @Override
                    public FileVisitResult visitFileFailed(Path path, IOException e)
                            throws IOException {
                        if (e instanceof NoSuchFileException && !path.equals(root)) {
                            return FileVisitResult.CONTINUE;
                        }
                        throw e;
                    }
                });
    }
}
