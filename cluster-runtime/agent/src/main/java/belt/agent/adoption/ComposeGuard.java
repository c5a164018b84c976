package belt.agent.adoption;

import belt.agent.lock.KeyedLocks;
import belt.core.AtomicFile;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.engine.DockerEngine;
import belt.model.ComposeContainer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps Docker Compose from starting an adopted project while the node has the cluster's containers for it. Placeholders occupy the
/// names that Compose needs, so this also works at boot and while beltd is stopped. Thread-safe: all projects share one lock.
public final class ComposeGuard {
    private static final Logger LOG = LoggerFactory.getLogger(ComposeGuard.class);

    /// The node may still be removing containers when `belt compose down` returns.
    private static final Duration REMOVAL_GRACE = Duration.ofSeconds(3);

    private final DockerEngine engine;
    private final Path directory;
    private final KeyedLocks lock = new KeyedLocks();

    /// @param directory has a file for each project, with one container name per line
    ComposeGuard(DockerEngine engine, Path directory) {
        this.engine = engine;
        this.directory = directory;
    }

    /// The projects that have a file in a directory. The name of a temporary file contains a period.
    static List<String> projectsIn(Path directory) {
        String[] files = directory.toFile().list();
        return files == null
                ? List.of()
                : Stream.of(files).filter(name -> !name.contains(".")).toList();
    }

    List<String> projects() {
        return projectsIn(directory);
    }

    void add(String project, List<ComposeContainer> containers) throws IOException {
        var names = new TreeSet<String>();
        for (ComposeContainer each : containers) {
            names.add(each.name());
            names.add(project + "-" + each.service() + "-1"); // Compose counts from 1 again.
        }
        Files.createDirectories(directory);
        AtomicFile.syncFolder(directory.resolveSibling("."));
        AtomicFile.of(directory.resolve(project)).write(String.join("\n", names));
    }

    void remove(String project) throws IOException, InterruptedException {
        lock.with(
                "",
                () -> {
                    engine.reservedNames().release(project);
                    return Files.deleteIfExists(directory.resolve(project));
                });
    }

    /// Whether Docker Compose may create a container for this project. If so, any names that are no longer needed are free.
    public boolean admits(String project) throws InterruptedException {
        boolean free =
                !projects().contains(project)
                        || Deadline.in(REMOVAL_GRACE)
                                .await(
                                        Duration.ofMillis(200),
                                        () -> engine.compose().tasks(project).isEmpty());
        refresh();
        return free;
    }

    /// Follows the deployments and removals of all adopted projects.
    public void refresh() throws InterruptedException {
        for (String project : projects()) {
            try {
                refresh(project);
            } catch (IOException | BeltException e) {
                LOG.warn(
                        "cannot update the reserved names of project {}: {}",
                        project,
                        e.getMessage());
            }
        }
    }

    void refresh(String project) throws IOException, InterruptedException {
        Path file = directory.resolve(project);
        lock.with(
                "",
                () -> {
                    if (Files.notExists(file) || engine.compose().tasks(project).isEmpty()) {
                        engine.reservedNames().release(project);
                    } else {
                        engine.reservedNames().reserve(project, Files.readAllLines(file));
                    }
                    return true;
                });
    }
}
