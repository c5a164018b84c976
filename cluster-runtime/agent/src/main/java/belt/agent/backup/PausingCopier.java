package belt.agent.backup;

import belt.agent.bind.AdoptedContent;
import belt.agent.problem.AgentProblem;
import belt.agent.volume.VolumeCopier;
import belt.core.BeltException;
import belt.core.ByteSize;
import belt.core.Deadline;
import belt.core.Durations;
import belt.linux.Command;
import belt.model.ProjectMount;
import belt.model.SnapshotCost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Copies large volumes while their containers run, and then pauses the containers to copy the changes and the small volumes. Thread-safe.
public final class PausingCopier implements VolumeCopier {
    private static final Logger LOG = LoggerFactory.getLogger(PausingCopier.class);

    private static final Duration MAX_PAUSE = Duration.ofSeconds(30);
    private static final Duration TIMEOUT = Duration.ofMinutes(30);

    /// A container that never becomes healthy must not hold up the deployment that repairs it.
    private static final Duration START_TIMEOUT = Duration.ofSeconds(15);

    private static final int ATTEMPTS = 3;

    /// After a longer live pass, another one picks up the files that have changed meanwhile.
    private static final Duration LONG_PASS = Duration.ofSeconds(15);

    /// Each file is examined during the pause.
    private static final int MAX_FILES = 50_000;

    /// Without reflinks, the whole volume delays the deployment, and the files in use are read during the pause.
    private static final long MAX_BYTES = 20L << 30;

    private static final long MAX_ACTIVE_BYTES = 4L << 30;
    private static final Duration ACTIVE = Duration.ofMinutes(5);

    private record Source(Part part, TreeCopy tree, long bytes) {}

    private static final class TooManyFiles extends IOException {
        private static final long serialVersionUID = 1;
    }

    private final Path directory;
    private final Map<String, String> environment;
    private final PauseLocks locks;
    private final InstantSource clock;

    private PausingCopier(
            Path directory,
            Map<String, String> environment,
            PauseLocks locks,
            InstantSource clock) {
        this.directory = directory;
        this.environment = environment;
        this.locks = locks;
        this.clock = clock;
    }

    /// Also resumes, in the background, the containers that an earlier beltd has left paused.
    ///
    /// @param directory holds a directory for each run
    public static PausingCopier open(
            Path directory, Path engineSocket, PauseLocks locks, InstantSource clock) {
        return open(directory, BackupHost.environment(engineSocket), locks, clock);
    }

    static PausingCopier open(
            Path directory,
            Map<String, String> environment,
            PauseLocks locks,
            InstantSource clock) {
        var copier = new PausingCopier(directory, environment, locks, clock);
        for (String name : Objects.requireNonNullElse(directory.toFile().list(), new String[0])) {
            Thread.ofVirtual()
                    .name("snapshot-cleanup")
                    .start(() -> copier.recover(directory.resolve(name)));
        }
        return copier;
    }

    /// The engine may not be up yet.
    private void recover(Path run) {
        try {
            if (!Deadline.in(TIMEOUT).await(Duration.ofSeconds(5), () -> cleanUp(run))) {
                LOG.error("containers may still be paused; their IDs are in {}", run);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean cleanUp(Path run) throws InterruptedException {
        try {
            containers(programs(run)).resume();
            Command.of("rm", "-rf", run.toString()).output();
            return true;
        } catch (IOException | BeltException e) {
            LOG.warn("cleanup of a snapshot failed: {}", BackupFailure.describe(e));
            return false;
        }
    }

    private Programs programs(Path scratch) {
        return new Programs(scratch, environment, Deadline.in(TIMEOUT), clock);
    }

    private VolumeContainers containers(Programs programs) {
        return new VolumeContainers(programs, programs.scratch(), locks, START_TIMEOUT, true);
    }

    @Override
    public SnapshotCost measure(String volume, Path data) throws IOException, InterruptedException {
        if (Stream.of(environment.getOrDefault("PATH", "").split(":"))
                .noneMatch(each -> Files.isExecutable(Path.of(each, "docker")))) {
            return SnapshotCost.impossible(volume, "its node lacks the docker CLI");
        }
        Programs programs = programs(data.getRoot());
        // Its cp drops extended attributes, fills holes and rounds times, so that the pause would
        // copy everything again.
        if (!programs.run("cp", "--version").succeeded()) {
            return SnapshotCost.impossible(
                    volume, "its node has only BusyBox's cp; install coreutils there");
        }
        var files = new AtomicLong();
        var activeBytes = new AtomicLong();
        Instant recently = clock.instant().minus(ACTIVE);
        try {
            TreeState.walk(
                    data,
                    (_, attributes, changed) -> {
                        if (files.incrementAndGet() > MAX_FILES) {
                            throw new TooManyFiles();
                        }
                        activeBytes.addAndGet(changed.isAfter(recently) ? attributes.size() : 0);
                    });
        } catch (TooManyFiles _) {
            return SnapshotCost.impossible(
                    volume, "it has more than " + MAX_FILES + " files, so the pause would be long");
        }
        long bytes = TreeState.diskBytes(data, programs);
        long active = Math.min(bytes, activeBytes.get());
        String obstacle = "";
        if ((bytes > MAX_BYTES || active > MAX_ACTIVE_BYTES) && !canClone(data, programs)) {
            obstacle =
                    bytes > MAX_BYTES
                            ? "it has %s, and without reflinks the limit is %s"
                                    .formatted(new ByteSize(bytes), new ByteSize(MAX_BYTES))
                            : "%s of its files are changing, so the pause would be long without reflinks"
                                    .formatted(new ByteSize(active));
        }
        return new SnapshotCost(volume, obstacle, true, bytes, data.toFile().getUsableSpace());
    }

    private static boolean canClone(Path data, Programs programs)
            throws IOException, InterruptedException {
        Path files = new AdoptedContent(data).find().orElse(data);
        if (!Files.getAttribute(files, "unix:dev").equals(Files.getAttribute(data, "unix:dev"))) {
            return false;
        }
        Path probe =
                Files.createTempFile(Objects.requireNonNull(data.getParent()), ".belt-probe", "");
        Path clone = Path.of(probe + "~");
        try {
            Files.write(probe, new byte[1]);
            return programs.run("cp", "--reflink=always", probe.toString(), clone.toString())
                    .succeeded();
        } finally {
            Files.deleteIfExists(clone);
            Files.delete(probe);
        }
    }

    @Override
    public Moment copy(List<Part> parts) throws IOException, InterruptedException {
        Path run = Files.createTempDirectory(Files.createDirectories(directory), "run");
        try {
            return copy(parts, programs(run));
        } catch (BackupFailure e) {
            throw new BeltException.OperationFailed(
                    AgentProblem.VOLUME_COPY, BackupFailure.describe(e), e);
        } finally {
            Thread.ofVirtual().name("snapshot-cleanup").start(() -> recover(run));
        }
    }

    private Moment copy(List<Part> parts, Programs programs)
            throws IOException, InterruptedException {
        var sources = new ArrayList<Source>();
        long neededBytes = 0;
        for (Part part : parts) {
            // The plan includes a volume whose node did not answer in time.
            SnapshotCost cost = measure(part.volume(), part.data());
            if (!cost.obstacle().isEmpty()) {
                throw new BackupFailure(part.volume() + ": " + cost.obstacle());
            }
            long bytes = cost.bytes();
            boolean clones = bytes >= Capture.LIVE_PASS_BYTES && canClone(part.data(), programs);
            neededBytes += clones ? 0 : bytes;
            sources.add(
                    new Source(
                            part,
                            new TreeCopy(part.data(), part.copy(), clones ? 0 : bytes),
                            bytes));
        }
        var reserve =
                new DiskReserve(
                        Objects.requireNonNull(parts.getFirst().copy().getParent()), "the copy");
        reserve.require(neededBytes);
        Programs guarded = programs.guardedBy(reserve);

        Deadline quick = Deadline.in(LONG_PASS);
        copyLive(sources, guarded);
        if (quick.passed()) {
            copyLive(sources, guarded);
        }
        for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
            Optional<Moment> moment = pauseAndCopy(sources, containers(programs), guarded);
            if (moment.isPresent()) {
                for (Source source : sources) {
                    new SqliteLogs(source.part().copy()).apply();
                    source.tree().flush(programs);
                }
                return moment.get();
            }
        }
        throw new BackupFailure(
                "files kept changing while the containers were paused; stop the other writer");
    }

    private static void copyLive(List<Source> sources, Programs programs)
            throws IOException, InterruptedException {
        for (Source source : sources) {
            if (source.bytes() >= Capture.LIVE_PASS_BYTES) {
                source.tree().copyLive(programs);
            }
        }
    }

    /// @return empty if the files did not stand still
    private Optional<Moment> pauseAndCopy(
            List<Source> sources, VolumeContainers containers, Programs programs)
            throws IOException, InterruptedException {
        var mounts = new ArrayList<List<Workloads.FileMount>>();
        for (Source source : sources) {
            mounts.add(fileMounts(source.part(), containers));
        }
        Instant taken;
        long beganNanos;
        boolean still;
        try (var _ =
                containers.pause(
                        sources.stream().map(each -> each.part().volume()).toList(), MAX_PAUSE)) {
            taken = clock.instant();
            beganNanos = System.nanoTime();
            Programs bounded = programs.within(MAX_PAUSE);
            List<TreeState> before = states(sources);
            try {
                still = copyStill(sources, mounts, bounded) && before.equals(states(sources));
            } catch (BackupFailure | NoSuchFileException e) {
                if (!bounded.deadline().passed() && before.equals(states(sources))) {
                    throw e;
                }
                still = false;
            }
            if (bounded.deadline().passed()) {
                throw new BackupFailure(
                        "the changed files were not copied within a pause of "
                                + Durations.text(MAX_PAUSE));
            }
        }
        Duration pause = Duration.ofNanos(System.nanoTime() - beganNanos);
        return still
                ? Optional.of(
                        new Moment(taken, pause, sources.stream().map(Source::bytes).toList()))
                : Optional.empty();
    }

    private static boolean copyStill(
            List<Source> sources, List<List<Workloads.FileMount>> mounts, Programs bounded)
            throws IOException, InterruptedException {
        for (int i = 0; i < sources.size(); i++) {
            Source source = sources.get(i);
            if (!new SqliteLogs(source.part().copy()).collect(mounts.get(i), bounded)) {
                return false;
            }
            source.tree().copyStill(bounded);
        }
        return true;
    }

    /// The single files that containers mount from the volume of a bind mount, with their paths in the copy.
    private static List<Workloads.FileMount> fileMounts(Part part, VolumeContainers containers)
            throws IOException, InterruptedException {
        if (!part.volume().contains(ProjectMount.VOLUME_INFIX)) {
            return List.of();
        }
        return containers.fileMounts(part.volume(), part.data()).stream()
                .map(mount ->
                        new Workloads.FileMount(
                                part.copy().resolve(part.data().relativize(mount.file())),
                                mount.container(),
                                mount.target()))
                .toList();
    }

    private static List<TreeState> states(List<Source> sources) throws IOException {
        var states = new ArrayList<TreeState>();
        for (Source source : sources) {
            states.add(TreeState.of(source.part().data()));
        }
        return states;
    }
}
