package belt.agent.volume;

import belt.core.AtomicFile;
import belt.core.codec.MalformedException;
import belt.core.codec.RecordCodec;
import belt.model.Mount;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Remembers the paths that containers have mounted for writing, because the data outlives the containers. Callers serialize its use.
final class BindHistory {
    private static final Logger LOG = LoggerFactory.getLogger(BindHistory.class);
    private static final RecordCodec<Stored> CODEC = RecordCodec.of(Stored.class);
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);

    /// Empty paths are remembered up to this number, because their disk may only be unmounted.
    private static final int MAX_PATHS = 200;

    /// The content of the file.
    public record Stored(List<String> paths) {}

    private final Path file;
    private final Set<String> paths = new TreeSet<>();
    private List<String> saved = List.of();

    /// Finds the paths without data. It has its own thread, because a path may be on a network file system that hangs.
    private @Nullable FutureTask<List<String>> probe;

    BindHistory(Path file) {
        this.file = file;
        try {
            saved = Files.exists(file) ? CODEC.decode(Files.readAllBytes(file)).paths() : List.of();
            paths.addAll(saved);
        } catch (IOException | MalformedException e) {
            LOG.warn("cannot read the history of bind mounts in {}: {}", file, e.toString());
            paths.add(file.toString()); // unknown data counts as data
        }
    }

    /// The paths on the node's own disks that containers mount now, and the earlier ones that are not known to be empty.
    List<String> update(Set<String> mounted) throws InterruptedException {
        mounted.stream().filter(path -> !Mount.isSystemPath(path)).forEach(paths::add);
        List<String> withoutData = findWithoutData(List.copyOf(paths), mounted);
        if (paths.size() > MAX_PATHS) {
            withoutData.forEach(paths::remove);
        }
        List<String> current = List.copyOf(paths);
        if (!current.equals(saved)) {
            try {
                AtomicFile.of(file).write(CODEC.encode(new Stored(current)));
                saved = current;
            } catch (IOException e) {
                LOG.warn(
                        "cannot save the history of bind mounts, retrying later: {}", e.toString());
            }
        }
        return current.stream().filter(path -> !withoutData.contains(path)).toList();
    }

    private List<String> findWithoutData(List<String> candidates, Set<String> mounted)
            throws InterruptedException {
        if (candidates.isEmpty() || (probe != null && !probe.isDone())) {
            return List.of();
        }
        var task =
                new FutureTask<>(() ->
                        candidates.stream()
                                .filter(path ->
                                        isShared(path)
                                                || (!mounted.contains(path) && isEmpty(path)))
                                .toList());
        probe = task;
        Thread.ofPlatform().name("bind-probe").daemon().start(task);
        try {
            return task.get(PROBE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException _) {
            return List.of();
        }
    }

    private static boolean isEmpty(String path) {
        try (var entries = Files.list(Path.of(path))) {
            return entries.findAny().isEmpty();
        } catch (IOException | UncheckedIOException e) {
            return e instanceof NoSuchFileException;
        }
    }

    private static boolean isShared(String path) {
        try {
            return Mount.isNetworkFileSystem(Files.getFileStore(Path.of(path)).type());
        } catch (IOException _) {
            return false;
        }
    }
}
