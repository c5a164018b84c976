package belt.agent.bind;

import belt.agent.lock.KeyedLocks;
import belt.agent.problem.AgentProblem;
import belt.core.BeltException;
import belt.core.FileFailure;
import belt.core.RandomId;
import belt.core.Sha256;
import belt.engine.DockerEngine;
import belt.model.ContainerSpec;
import belt.model.Mount;
import belt.model.ProjectMount;
import belt.model.VolumeMarker;
import belt.model.image.FileIndex;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// Prepares the {@link ProjectMount}s of this node's containers. Thread-safe: each volume and each unpacked version has a lock.
public final class ProjectFiles {
    /// How long an unpacked version is kept after a task has asked for it, so that its container can be created.
    private static final Duration GRACE = Duration.ofMinutes(10);

    private static final int SUBPATH_API = 45;

    private final DockerEngine engine;
    private final Path directory;
    private final Layers layers;
    private final InstantSource clock;
    private final KeyedLocks locks = new KeyedLocks();
    private final Map<Path, Instant> lastUsed = new ConcurrentHashMap<>();

    /// @param directory where read-only files are unpacked
    public ProjectFiles(DockerEngine engine, Path directory, Layers layers, InstantSource clock) {
        this.engine = engine;
        this.directory = directory.toAbsolutePath();
        this.layers = layers;
        this.clock = clock;
    }

    /// The mounts to give to the engine. Unpacks read-only files and seeds new volumes, but changes nothing that a running container sees.
    public List<Mount> prepare(ContainerSpec spec, FileUser user) throws InterruptedException {
        var mounts = new LinkedHashSet<Mount>();
        for (Mount mount : spec.mounts()) {
            ProjectMount files = find(spec, mount).orElse(null);
            try {
                if (files == null) {
                    createSource(mount);
                    mounts.add(mount);
                } else if (mount.isNamedVolume()) {
                    Path data = fill(mount, volume -> volume.seed(files, user));
                    mounts.addAll(mountsSubpath(data) ? List.of(mount) : asBind(mount, data));
                } else {
                    mounts.add(mount.withSource(readOnlySource(files, user).toString()));
                }
            } catch (IOException | InvalidPathException e) {
                throw failure(mount, e);
            }
        }
        return List.copyOf(mounts);
    }

    /// Applies the spec's version of the files to its volumes, immediately before the container starts.
    public void update(ContainerSpec spec, FileUser user) throws InterruptedException {
        for (Mount mount : spec.mounts()) {
            Optional<ProjectMount> files = find(spec, mount);
            if (files.isPresent() && mount.isNamedVolume()) {
                try {
                    Path data = fill(mount, volume -> volume.provide(files.get(), user));
                    if (!mountsSubpath(data)) {
                        // The engine resolves a bind only now, and the volume may have changed.
                        bindSource(mount, data);
                    }
                } catch (IOException | InvalidPathException e) {
                    throw failure(mount, e);
                }
            }
        }
    }

    /// Records the spec's files as the base of later merges into {@link AdoptedContent}. Leaves the content unchanged.
    public void recordBaseline(ContainerSpec spec) throws InterruptedException {
        for (Mount mount : spec.mounts()) {
            ProjectMount files = find(spec, mount).orElse(null);
            if (files != null
                    && mount.isNamedVolume()
                    && files.filePaths().isEmpty()
                    && engine.volumes().find(mount.source()).isPresent()) {
                try {
                    fill(
                            mount,
                            volume -> {
                                if (ShippedFile.read(volume.data(), mount.source())
                                        .equals(Shipped.NONE)) {
                                    volume.provide(files, new FileUser("adoption", 0, false));
                                }
                            });
                } catch (IOException | InvalidPathException e) {
                    throw failure(mount, e);
                }
            }
        }
    }

    /// Engines before 23 ignore `createMountpoint`.
    private static void createSource(Mount mount) throws IOException {
        if (mount.createMountpoint()
                && mount.source().startsWith("/")
                && Files.notExists(Path.of(mount.source()))) {
            Files.setAttribute(Files.createDirectories(Path.of(mount.source())), "unix:mode", 0755);
        }
    }

    private static Optional<ProjectMount> find(ContainerSpec spec, Mount mount) {
        return spec.projectMounts().stream()
                .filter(each -> each.source().equals(mount.source()))
                .findFirst();
    }

    private interface Filling {
        void apply(ProjectVolume volume) throws IOException, InterruptedException;
    }

    private Path fill(Mount mount, Filling filling) throws IOException, InterruptedException {
        Path data =
                engine.volumes()
                        .create(
                                mount.source(),
                                mount.volume() == null ? Map.of() : mount.volume().labels(),
                                Map.of())
                        .mountpoint();
        return locks.with(
                mount.source(),
                () -> {
                    var volume = new ProjectVolume(data, layers, clock);
                    filling.apply(volume);
                    volume.createIfMissing(subpath(mount));
                    return data;
                });
    }

    private static String subpath(Mount mount) {
        return mount.volume() == null ? "" : mount.volume().subpath();
    }

    /// The engine refuses a subpath that leads out of the volume.
    private boolean mountsSubpath(Path data) throws IOException, InterruptedException {
        if (new AdoptedContent(data).find().isPresent()) {
            return false;
        }
        String version = engine.facts().apiVersion();
        return Integer.parseInt(version.substring(version.indexOf('.') + 1)) >= SUBPATH_API;
    }

    /// For adopted content and engines before 26.
    static List<Mount> asBind(Mount mount, Path data) throws IOException {
        return VolumeMarker.bind(mount, bindSource(mount, data).toString());
    }

    private static Path bindSource(Mount mount, Path data) throws IOException {
        Optional<Path> adopted = new AdoptedContent(data).findSource(subpath(mount));
        if (adopted.isPresent()) {
            return adopted.get();
        }
        Path source = data.toRealPath().resolve(subpath(mount));
        if (!source.equals(source.toRealPath())) {
            throw new IOException(
                    subpath(mount)
                            + " contains a symbolic link, which requires Docker Engine 26 or later");
        }
        return source;
    }

    /// Whether an existing container can be given the spec's files. Its mount points cannot change between file and directory.
    public boolean canUpdate(ContainerSpec spec, FileUser user) throws InterruptedException {
        for (Mount mount : spec.mounts()) {
            Optional<ProjectMount> files = find(spec, mount);
            if (files.isPresent()) {
                try {
                    boolean usable =
                            mount.isNamedVolume()
                                    ? keepsType(mount, files.get(), user)
                                    : canRelink(files.get(), user);
                    if (!usable) {
                        return false;
                    }
                } catch (IOException e) {
                    throw failure(mount, e);
                }
            }
        }
        return true;
    }

    /// A missing file was mounted as an empty directory, which is filled now to see whether the file has arrived.
    private boolean keepsType(Mount mount, ProjectMount files, FileUser user)
            throws IOException, InterruptedException {
        var tree = new ConfinedTree(fill(mount, volume -> volume.seed(files, user)));
        if (tree.hasContent(subpath(mount))) {
            return true;
        }
        fill(mount, volume -> volume.provide(files, user));
        return tree.find(subpath(mount)).filter(PosixFileAttributes::isDirectory).isPresent();
    }

    /// A container that mounts a version directly, without a link, cannot get another one.
    private boolean canRelink(ProjectMount files, FileUser user)
            throws IOException, InterruptedException {
        Path content = unpack(files.image());
        Path link = link(files, user);
        Set<String> mounted = engine.volumes().bindSources();
        return mounted.contains(link.toString())
                ? Files.isDirectory(link) == Files.isDirectory(content)
                : mounted.contains(content.toString());
    }

    /// The engine resolves a source at each start, so a link lets the same container start with a new version.
    private Path readOnlySource(ProjectMount files, FileUser user)
            throws IOException, InterruptedException {
        Path content = unpack(files.image());
        if (user.container().isEmpty()) {
            return content;
        }
        Path link = link(files, user);
        return locks.with(
                link.toString(),
                () -> {
                    lastUsed.put(link, clock.instant());
                    Files.deleteIfExists(link);
                    return Files.createSymbolicLink(link, content);
                });
    }

    private Path link(ProjectMount files, FileUser user) {
        return directory.resolve(user.container() + "-" + Sha256.ofText(files.source()));
    }

    private Path unpack(String image) throws IOException, InterruptedException {
        Path version = directory.resolve(Sha256.ofText(image));
        Path content = version.resolve(ProjectMount.CONTENT);
        return locks.with(
                version.toString(),
                () -> {
                    if (Files.notExists(content, LinkOption.NOFOLLOW_LINKS)) {
                        try (var staging = new Staging(version.resolve("staging"))) {
                            staging.unpack(layers, image);
                            boolean packed = FileIndex.isPacked(image);
                            if (packed) {
                                reuseVersions(staging);
                            }
                            staging.publish(content);
                            if (packed) {
                                Shipped.NONE.withEntries(staging.entries()).write(version);
                            }
                        }
                    }
                    if (Files.isSymbolicLink(content)) {
                        throw new IOException("the uploaded content is a symbolic link");
                    }
                    lastUsed.put(version, clock.instant());
                    return content;
                });
    }

    private void reuseVersions(Staging staging) throws IOException {
        try (Stream<Path> versions = Files.list(directory)) {
            for (Path version : versions.filter(each -> !Files.isSymbolicLink(each)).toList()) {
                staging.reuse(version, ShippedFile.read(version, "").entries());
            }
        }
    }

    public CommandOutputs outputs() {
        return new CommandOutputs(engine.volumes(), locks, clock);
    }

    /// Deletes the unpacked versions and links that no container mounts. They can be unpacked again from their images.
    public void collect() throws IOException, InterruptedException {
        if (Files.notExists(directory)) {
            return;
        }
        List<Path> idle;
        try (Stream<Path> versions = Files.list(directory)) {
            idle = versions.filter(this::isIdle).toList();
        }
        var mounted = new HashSet<String>();
        for (String source : idle.isEmpty() ? Set.<String>of() : engine.volumes().bindSources()) {
            mounted.add(source);
            if (source.startsWith(directory + "/") && Files.isSymbolicLink(Path.of(source))) {
                mounted.add(Files.readSymbolicLink(Path.of(source)).toString());
            }
        }
        for (Path version : idle) {
            locks.with(
                    version.toString(),
                    () -> {
                        if (mounted.contains(version.toString())
                                || mounted.contains(
                                        version.resolve(ProjectMount.CONTENT).toString())) {
                            lastUsed.put(version, clock.instant());
                        } else if (isIdle(version)) {
                            // renamed first, so that a partly deleted version is never mounted
                            Staging.delete(Files.move(version, directory.resolve(RandomId.next())));
                            lastUsed.remove(version);
                        }
                        return true;
                    });
        }
    }

    private boolean isIdle(Path version) {
        return lastUsed.getOrDefault(version, Instant.EPOCH).plus(GRACE).isBefore(clock.instant());
    }

    private static BeltException failure(Mount mount, Exception cause) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException("providing " + mount.source());
        }
        return new BeltException.OperationFailed(
                AgentProblem.VOLUME_COPY,
                "cannot provide the project's files for "
                        + mount.target()
                        + ": "
                        + FileFailure.reason(cause),
                cause);
    }
}
