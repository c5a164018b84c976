package belt.agent.backup;

import belt.agent.bind.AdoptedContent;
import belt.model.ProjectMount;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Brings a copy of a volume up to date, in passes. Each deletes from the copy what may have changed since the previous one, and has `cp`
/// add what is missing. A file has not changed if it has the same inode and change time, and that time is before the flush that preceded the
/// pass: see {@link TreeState#invalidateChangedSince}. Not thread-safe.
final class TreeCopy {
    /// Comparing a larger file is faster than deleting and copying it.
    private static final long PATCH_BYTES = 4L << 20;

    private static final int BLOCK_BYTES = 256 << 10;

    /// More files are flushed together with the whole file system.
    private static final int MAX_SINGLE_FLUSHES = 100;

    private final Path data;
    private final Path copy;
    private final @Nullable Path adopted;

    /// Larger files have holes, or are cheaper to clone.
    private final long maxPatchBytes;

    /// The sorted fingerprints of the files that were at rest when the last live pass began.
    private long[] settled = {};

    private final ByteBuffer wanted = ByteBuffer.allocateDirect(BLOCK_BYTES);
    private final ByteBuffer present = ByteBuffer.allocateDirect(BLOCK_BYTES);

    /// @param maxPatchBytes the size up to which a changed file is compared with its copy instead of being copied again
    TreeCopy(Path data, Path copy, long maxPatchBytes) throws IOException {
        this.data = data;
        this.copy = copy;
        this.adopted = new AdoptedContent(data).find().orElse(null);
        this.maxPatchBytes = maxPatchBytes;
    }

    /// A pass while containers write. What it fails to copy is left to the next one.
    void copyLive(Programs programs) throws IOException, InterruptedException {
        Path files = Objects.requireNonNullElse(adopted, data);
        // tmpfs is never flushed, so its file times say nothing about mapped writes.
        Instant flushed =
                Files.getFileStore(files).type().equals("tmpfs")
                        ? Instant.MIN
                        : programs.clock().instant().minus(Capture.TIME_MARGIN);
        programs.run("sync", "-f", files.toString()).require("flushing " + files);
        LongStream.Builder resting = LongStream.builder();
        TreeState.walk(
                data,
                (path, attributes, changed) -> {
                    if (changed.isBefore(flushed)) {
                        resting.add(
                                fingerprint(
                                        path, attributes.fileKey(), attributes.size(), changed));
                    }
                });
        removeChanged(programs, false);
        settled = resting.build().sorted().toArray();
        Programs.Result result = copyMissing(programs);
        if (result.exit() != 1) {
            result.require("copying the files of " + data);
        }
    }

    /// The last pass. The copy is exact if nothing writes meanwhile.
    void copyStill(Programs programs) throws IOException, InterruptedException {
        for (Path file : removeChanged(programs, true)) {
            patch(file, programs);
        }
        copyMissing(programs).require("copying the files of " + data);
    }

    private Programs.Result copyMissing(Programs programs)
            throws IOException, InterruptedException {
        return programs.runInVolume(
                Objects.requireNonNull(data.getParent()),
                List.of(
                        "cp",
                        "-auT",
                        "--reflink=auto",
                        "./" + data.getFileName(),
                        copy.toString()));
    }

    private static long fingerprint(Path path, @Nullable Object inode, long size, Instant changed) {
        long hash = 0;
        for (long part :
                new long[] {
                    path.hashCode(),
                    Objects.hashCode(inode),
                    size,
                    changed.getEpochSecond(),
                    changed.getNano()
                }) {
            hash = Long.rotateLeft((hash ^ part) * 0x9e3779b97f4a7c15L, 29);
        }
        return hash;
    }

    private Path sourceOf(Path copied) {
        Path content = copy.resolve(ProjectMount.CONTENT);
        return adopted != null && copied.startsWith(content)
                ? adopted.resolve(content.relativize(copied))
                : data.resolve(copy.relativize(copied));
    }

    /// @return the changed files that it has left for {@link #patch}
    private List<Path> removeChanged(Programs programs, boolean patching) throws IOException {
        var patches = new ArrayList<Path>();
        Files.walkFileTree(
                copy,
                new SimpleFileVisitor<>() {
                    // The outermost directory that the source no longer has. A link may be in its
                    // place, and must not be followed.
                    private @Nullable Path gone;

                    @Override
                    public FileVisitResult preVisitDirectory(
                            Path directory, BasicFileAttributes own) {
                        if (gone == null
                                && !directory.equals(copy)
                                && !Files.isDirectory(
                                        sourceOf(directory), LinkOption.NOFOLLOW_LINKS)) {
                            gone = directory;
                        }
                        return FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFile(Path file, BasicFileAttributes own)
                            throws IOException {
                        requireTime(programs);
                        Original original =
                                gone == null ? Original.find(sourceOf(file)).orElse(null) : null;
                        if (original != null && isCurrent(original, own)) {
                            return FileVisitResult.CONTINUE;
                        }
                        if (patching && original != null && isPatchable(original, file, own)) {
                            patches.add(file);
                        } else {
                            Files.delete(file);
                        }
                        return FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult postVisitDirectory(
                            Path directory, @Nullable IOException problem) throws IOException {
                        if (problem != null) {
                            throw problem;
                        }
                        if (gone != null) {
                            Files.delete(directory);
                            gone = directory.equals(gone) ? null : gone;
                        }
                        return FileVisitResult.CONTINUE;
                    }
                });
        return patches;
    }

    /// @param single whether it is a regular file with one name
    private record Original(long fingerprint, long size, FileTime modified, boolean single) {
        static Optional<Original> find(Path file) throws IOException {
            Map<String, Object> found;
            try {
                found =
                        Files.readAttributes(
                                file,
                                "unix:fileKey,size,ctime,lastModifiedTime,nlink,isRegularFile",
                                LinkOption.NOFOLLOW_LINKS);
            } catch (FileSystemException _) {
                return Optional.empty(); // copying it again finds any other problem
            }
            long size = (long) Objects.requireNonNull(found.get("size"));
            return Optional.of(
                    new Original(
                            TreeCopy.fingerprint(
                                    file,
                                    found.get("fileKey"),
                                    size,
                                    ((FileTime) Objects.requireNonNull(found.get("ctime")))
                                            .toInstant()),
                            size,
                            (FileTime) Objects.requireNonNull(found.get("lastModifiedTime")),
                            Objects.equals(found.get("isRegularFile"), true)
                                    && Objects.equals(found.get("nlink"), 1)));
        }
    }

    /// `cp` sets the time of a file only when it has copied all of it.
    private boolean isCurrent(Original original, BasicFileAttributes own) {
        return Arrays.binarySearch(settled, original.fingerprint()) >= 0
                && original.size() == own.size()
                && original.modified().equals(own.lastModifiedTime());
    }

    private boolean isPatchable(Original original, Path file, BasicFileAttributes own)
            throws IOException {
        return original.single()
                && own.isRegularFile()
                && own.size() >= PATCH_BYTES
                && original.size() <= maxPatchBytes
                && Objects.equals(Files.getAttribute(file, "unix:nlink"), 1);
    }

    /// Writes only the blocks that differ.
    private void patch(Path file, Programs programs) throws IOException, InterruptedException {
        Path source = sourceOf(file);
        try (FileChannel from =
                        FileChannel.open(
                                source, StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS);
                FileChannel to =
                        FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            long size = from.size();
            to.truncate(size);
            for (long at = 0; at < size; at += BLOCK_BYTES) {
                requireTime(programs);
                if (!read(from, wanted, at).equals(read(to, present, at))) {
                    programs.guard().check();
                    while (wanted.hasRemaining()) {
                        to.write(wanted, at + wanted.position());
                    }
                }
            }
        }
        // A name in an unknown encoding does not survive as an argument.
        if (!programs.run("cp", "-aT", "--attributes-only", source.toString(), file.toString())
                        .succeeded()
                || !Files.getLastModifiedTime(file).equals(Files.getLastModifiedTime(source))) {
            Files.delete(file);
        }
    }

    private static ByteBuffer read(FileChannel file, ByteBuffer block, long at) throws IOException {
        block.clear();
        int count = 0;
        while (block.hasRemaining() && count >= 0) {
            count = file.read(block, at + block.position());
        }
        return block.flip();
    }

    private static void requireTime(Programs programs) throws IOException {
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException();
        }
        if (programs.deadline().passed()) {
            throw new BackupFailure("copying the files timed out");
        }
    }

    /// Writes the copy to disk. A small one does not wait for what others have written.
    void flush(Programs programs) throws IOException, InterruptedException {
        List<Path> entries;
        try (Stream<Path> all = Files.walk(copy)) {
            entries = all.limit(MAX_SINGLE_FLUSHES + 1).toList();
        }
        if (entries.size() > MAX_SINGLE_FLUSHES) {
            programs.run("sync", "-f", copy.toString()).require("flushing " + copy);
            return;
        }
        for (Path entry : entries) {
            if (Files.isRegularFile(entry, LinkOption.NOFOLLOW_LINKS)
                    || Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                try (FileChannel file = FileChannel.open(entry)) {
                    file.force(true);
                }
            }
        }
    }
}
