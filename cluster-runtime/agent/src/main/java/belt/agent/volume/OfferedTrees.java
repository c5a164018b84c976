package belt.agent.volume;

import belt.core.Deadline;
import belt.core.Durations;
import belt.core.tar.TarEntry;
import belt.core.tar.TarOutput;
import belt.model.TaskId;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/// Passes a directory from the task that has filled it to one client of the node's API, as a tar archive. Thread-safe.
public final class OfferedTrees {
    private final Map<TaskId, Offer> offers = new ConcurrentHashMap<>();

    /// @param sent has the error, or is empty after success. It is canceled before the task deletes the files
    private record Offer(Path root, CompletableFuture<String> sent) {}

    /// Returns once a client has been sent all files.
    ///
    /// @param pickup how long a client may take to ask for them
    /// @param deadline for the whole transfer
    public void offer(TaskId task, Path root, Duration pickup, Deadline deadline)
            throws IOException, InterruptedException {
        walk(root, (_, _) -> {}); // A client would see a failure only as a broken stream.
        var offer = new Offer(root, new CompletableFuture<>());
        offers.put(task, offer);
        try {
            if (!await(offer, pickup) && offers.remove(task, offer)) {
                throw new IOException(
                        "no client has asked for the files within " + Durations.text(pickup));
            }
            String error = await(offer, deadline.left()) ? offer.sent().join() : "timed out";
            if (!error.isEmpty()) {
                throw new IOException("sending the files failed: " + error);
            }
        } finally {
            offers.remove(task, offer);
            offer.sent().cancel(false);
        }
    }

    private static boolean await(Offer offer, Duration time) throws InterruptedException {
        try {
            offer.sent().get(time.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (ExecutionException | TimeoutException _) {
            return false;
        }
    }

    /// Empty if the task offers nothing, or another client has taken it.
    public Optional<TarOutput.Content> take(TaskId task) {
        return Optional.ofNullable(offers.remove(task)).map(offer -> out -> send(offer, out));
    }

    private static void send(Offer offer, OutputStream out) throws IOException {
        try {
            var tar = new TarOutput(new BufferedOutputStream(out, 1 << 16));
            walk(
                    offer.root(),
                    (entry, path) -> {
                        try (InputStream content =
                                entry.isFile()
                                        ? Files.newInputStream(path)
                                        : InputStream.nullInputStream()) {
                            tar.copy(entry, content);
                        }
                    });
            // Files that were deleted meanwhile must not leave an archive that looks complete.
            if (offer.sent().isDone()) {
                throw new IOException("the job was stopped");
            }
            tar.finish();
            offer.sent().complete("");
        } catch (IOException | RuntimeException e) {
            offer.sent().complete(e.toString());
            throw e;
        }
    }

    private interface Visitor {
        void visit(TarEntry entry, Path path) throws IOException;
    }

    /// Parents first, without devices, pipes and sockets. Links are not followed.
    private static void walk(Path root, Visitor visitor) throws IOException {
        try (Stream<Path> paths = Files.walk(root)) {
            for (Iterator<Path> each = paths.iterator(); each.hasNext(); ) {
                Path path = each.next();
                BasicFileAttributes file =
                        Files.readAttributes(
                                path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
                if (!file.isOther()) {
                    visitor.visit(describe(root, path, file), path);
                }
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private static TarEntry describe(Path root, Path path, BasicFileAttributes file)
            throws IOException {
        return new TarEntry(
                text(Path.of("data").resolve(root.relativize(path))),
                file.isDirectory()
                        ? TarEntry.Type.DIRECTORY
                        : file.isSymbolicLink() ? TarEntry.Type.SYMBOLIC_LINK : TarEntry.Type.FILE,
                (Integer) Files.getAttribute(path, "unix:mode", LinkOption.NOFOLLOW_LINKS) & 0777,
                file.isRegularFile() ? file.size() : 0,
                file.lastModifiedTime().toInstant(),
                file.isSymbolicLink() ? text(Files.readSymbolicLink(path)) : "");
    }

    /// Java replaces the bytes that it cannot decode, which would rename the file.
    private static String text(Path path) throws IOException {
        String text = path.toString();
        if (text.contains("\uFFFD") && !Path.of(text).equals(path)) {
            throw new IOException(
                    "the name of "
                            + path.getFileName()
                            + " is not UTF-8; restore the snapshot to a volume instead");
        }
        return text;
    }
}
