package belt.operations.applications.copy;

import belt.client.ClusterClient;
import belt.client.ContainerFiles;
import belt.client.TaskSummary;
import belt.core.BeltException;
import belt.core.Sha256;
import belt.model.BindStatus;
import belt.model.Mount;
import belt.model.ProjectMount;
import belt.model.WrittenFiles;
import belt.operations.applications.bind.BindProblem;
import belt.operations.applications.bind.BindVolume;
import belt.operations.applications.bind.Dumps;
import belt.operations.applications.bind.LocalFiles;
import belt.operations.workspace.invocation.Risks;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The files that a command has written to the project's bind mounts.
///
/// @param node the node of the task
/// @param command see {@link WritingWords}
public record BindOutput(ClusterClient node, TaskSummary task, List<String> command) {
    /// With more files, one archive of the whole mount is faster than a request for each.
    private static final int MAX_SINGLE_DOWNLOADS = 100;

    /// Longer than any command, so that the container's creation is the limit.
    private static final Duration LIFETIME = Duration.ofDays(3650);

    /// Allows for the time that a request takes.
    private static final Duration MARGIN = Duration.ofSeconds(2);

    /// @param plannedAt a local file that was modified later is not replaced
    /// @param explicit the targets of the mounts that `--volume` added
    /// @param conflicts the files whose local version the volume lacks, each starting with the volume's name
    public record Destination(
            Path project,
            Instant plannedAt,
            List<String> explicit,
            List<Path> conflicts,
            Dumps dumps) {}

    /// The changes that were not copied, as paths in the container.
    ///
    /// @param conflicts those of them that the command line names, and whose local file has edits that the node does not know
    public record Left(List<String> paths, List<String> conflicts) {
        /// @throws BeltException.OperationFailed if there is a conflict, because the checkout then has an outdated file
        public void requireNoConflict(String service) {
            if (!conflicts.isEmpty()) {
                throw new BeltException.OperationFailed(
                                BindProblem.CONFLICT,
                                "the command has run, but "
                                        + Risks.named(conflicts)
                                        + " was not copied, because the local file has changes that were not deployed")
                        .withDetail(
                                "move the local file away, and later commands will copy their output again")
                        .withRemedy(
                                "belt compose cp --all "
                                        + service
                                        + ":"
                                        + conflicts.getFirst()
                                        + " .");
            }
        }
    }

    /// Copies the output of a command that ran in a service's container. Unlike a one-off container, it may not have the checkout's files.
    ///
    /// @param namedOnly whether to skip the mounts that the command line does not name
    public Left downloadRecent(
            Destination destination, ClusterClient manager, Duration elapsed, boolean namedOnly) {
        return download(destination, manager, mounts(namedOnly), elapsed.plus(MARGIN), false);
    }

    /// The recently written files in the mounts that the command line names, as paths in the container.
    public List<String> findNamed(Duration elapsed) {
        return mounts(true).stream()
                .flatMap(mount ->
                        written(mount, elapsed.plus(MARGIN)).stream()
                                .flatMap(files -> files.entries().stream())
                                .filter(file -> !file.journaled())
                                .map(file -> Path.of(mount.target(), file.name()).toString()))
                .toList();
    }

    /// Copies the output of a container that has exited to the checkout.
    public Left download(Destination destination, ClusterClient manager) {
        return download(destination, manager, mounts(false), LIFETIME, true);
    }

    /// @param deployed whether the checkout was deployed just before the command
    private Left download(
            Destination destination,
            ClusterClient manager,
            List<Mount> mounts,
            Duration age,
            boolean deployed) {
        var conflicts = new ArrayList<String>();
        var copied = new HashSet<Path>();
        var left = new TreeMap<Path, String>();
        for (Mount mount : mounts) {
            Path source =
                    destination
                            .project()
                            .resolve(BindVolume.find(mount.source()).orElseThrow().path())
                            .resolve(Path.of(ProjectMount.CONTENT).relativize(inVolume(mount, "")))
                            .normalize();
            WrittenFiles written = written(mount, age).orElse(null);
            if (written == null) {
                left.put(source, mount.target());
                continue;
            }
            var selection =
                    new OutputSelection(
                            mount.target(),
                            destination.explicit().contains(Path.of(mount.target()).toString()),
                            command);
            var wanted = new ArrayList<WrittenFiles.Entry>();
            try {
                for (WrittenFiles.Entry file : written.entries()) {
                    Path local = source.resolve(file.name());
                    if (!isReachable(mount, file.name()) || copied.contains(local)) {
                        continue;
                    }
                    Path stored = inVolume(mount, file.name());
                    boolean exists = Files.exists(local, LinkOption.NOFOLLOW_LINKS);
                    boolean edited =
                            exists
                                    && (Files.getLastModifiedTime(local, LinkOption.NOFOLLOW_LINKS)
                                                    .toInstant()
                                                    .isAfter(destination.plannedAt())
                                            || destination.conflicts().stream()
                                                    .anyMatch(
                                                            Path.of(mount.source()).resolve(stored)
                                                                    ::startsWith));
                    Path inContainer = Path.of(mount.target(), file.name());
                    boolean named = OutputSelection.names(command, inContainer);
                    boolean backup = exists && named && isBackup(file, local, destination.dumps());
                    edited |=
                            backup
                                    ? !isKnown(local, file)
                                            && !destination.dumps().hasUnchanged(local.toRealPath())
                                    : exists
                                            && !deployed
                                            && (file.database() || !isKnown(local, file));
                    // The container that ran the command always shares the volume.
                    boolean shared = written.shared() && (deployed || !selection.isNearby(file));
                    if (!edited
                            && (selection.explicit() || canCreate(local))
                            && (backup
                                    || selection.includes(
                                            file, shared, isData(mount, stored), exists))) {
                        wanted.add(file);
                        copied.add(local);
                    } else if (deployed || !file.journaled()) {
                        left.put(local, inContainer.toString());
                        // A database or log that existed before may be the service's own.
                        boolean live =
                                !file.created()
                                        && !backup
                                        && (file.database() || file.name().endsWith(".log"));
                        if (exists && named && !live && (!deployed || canCreate(local))) {
                            conflicts.add(inContainer.toString());
                        }
                    }
                }
                if (!wanted.isEmpty()) {
                    copy(mount, source, wanted, destination);
                }
            } catch (IOException e) {
                throw ContainerCopy.failed(mount.target(), e);
            }
        }
        if (!copied.isEmpty()) {
            // The next plan needs a report that includes the copies.
            manager.volumes().survey(List.of(task.nodeId()));
        }
        left.keySet().removeAll(copied);
        return new Left(List.copyOf(left.values()), conflicts);
    }

    /// Whether a command has written a database file again as its output, like `.backup` of SQLite.
    private static boolean isBackup(WrittenFiles.Entry file, Path local, Dumps dumps)
            throws IOException {
        return file.database()
                && !file.journaled()
                && Files.isRegularFile(local, LinkOption.NOFOLLOW_LINKS)
                && (Dumps.isBackup(local) || dumps.has(local.toRealPath()));
    }

    /// Whether replacing a local file loses no edit.
    private static boolean isKnown(Path local, WrittenFiles.Entry file) throws IOException {
        return Files.isRegularFile(local, LinkOption.NOFOLLOW_LINKS)
                && file.known().contains(Sha256.ofFile(local));
    }

    private void copy(
            Mount mount, Path source, List<WrittenFiles.Entry> files, Destination destination)
            throws IOException {
        String checkout = LocalFiles.identify(destination.project());
        Path root = Files.exists(source) ? source.toRealPath() : source;
        Set<String> names =
                files.stream().map(WrittenFiles.Entry::name).collect(Collectors.toSet());
        List<Path> dumps =
                destination
                        .dumps()
                        .select(
                                root,
                                names,
                                name -> Files.notExists(root.resolve(name)),
                                name ->
                                        OutputSelection.names(
                                                command, Path.of(mount.target(), name)));
        destination.dumps().remember(dumps);
        var received = new HashSet<String>();
        var all =
                new Extraction(
                        root,
                        entry ->
                                entry.isFile()
                                        && names.contains(entry.name())
                                        && received.add(entry.name()));
        for (String name : names) {
            Files.createDirectories(all.resolve(name).resolveSibling(""));
        }
        ContainerFiles container = node.containerFiles(task.containerId());
        if (names.size() > MAX_SINGLE_DOWNLOADS) {
            try (InputStream archive = container.read(mount.target() + "/.")) {
                all.run(archive);
            }
        }
        var copies = new ArrayList<BindStatus.Copy>();
        for (WrittenFiles.Entry file : files) {
            String name = file.name();
            if (!received.contains(name)) {
                try (InputStream archive =
                        container.read(Path.of(mount.target(), name).toString())) {
                    new Extraction(
                                    all.resolve(name),
                                    entry ->
                                            entry.isFile()
                                                    && entry.name().isEmpty()
                                                    && received.add(name))
                            .run(archive);
                } catch (BeltException.NotFound _) {
                    // A service has removed its temporary file.
                }
            }
            // A recorded database would count as unused, and a local edit could replace it.
            if (received.contains(name)
                    && (!file.database() || Dumps.isBackup(all.resolve(name)))) {
                copies.add(
                        new BindStatus.Copy(
                                inVolume(mount, name).toString(),
                                Sha256.ofFile(all.resolve(name)),
                                checkout));
            }
        }
        destination.dumps().remember(dumps);
        node.binds().recordCopies(mount.source(), copies);
    }

    private static boolean canCreate(Path file) {
        Path parent = file.getParent();
        return parent != null
                && (Files.exists(parent) ? Files.isWritable(parent) : canCreate(parent));
    }

    /// Excludes paths that other mounts cover, and those that a container must not write in a checkout.
    private boolean isReachable(Mount mount, String name) {
        Path target = Path.of(mount.target());
        String padded = "/" + name.toLowerCase(Locale.ROOT) + "/";
        return !name.startsWith("/")
                && !padded.contains("/../")
                && !padded.contains("/.git/")
                && !LocalTree.isInWorkspace(name)
                && task.spec().container().mounts().stream()
                        .map(other -> Path.of(other.target()))
                        .noneMatch(other ->
                                !target.startsWith(other)
                                        && target.resolve(name).startsWith(other));
    }

    private boolean isData(Mount mount, Path path) {
        return task.spec().container().projectMounts().stream()
                .filter(each -> each.source().equals(mount.source()))
                .anyMatch(each ->
                        each.seedOnly() || each.dataPaths().stream().anyMatch(path::startsWith));
    }

    private List<Mount> mounts(boolean namedOnly) {
        return task.spec().container().mounts().stream()
                .filter(mount ->
                        !mount.readOnly()
                                && inVolume(mount, "").startsWith(ProjectMount.CONTENT)
                                && BindVolume.find(mount.source()).isPresent())
                .filter(mount ->
                        !namedOnly || OutputSelection.names(command, Path.of(mount.target())))
                .toList();
    }

    private Optional<WrittenFiles> written(Mount mount, Duration age) {
        return node.binds()
                .findWritten(
                        mount.source(), inVolume(mount, "").toString(), task.containerId(), age);
    }

    private static Path inVolume(Mount mount, String name) {
        return Path.of(mount.volume() == null ? "" : mount.volume().subpath(), name);
    }
}
