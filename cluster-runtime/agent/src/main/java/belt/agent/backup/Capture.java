package belt.agent.backup;

import belt.agent.bind.AdoptedContent;
import belt.core.Durations;
import belt.core.RandomId;
import belt.model.ProjectMount;
import belt.model.backup.BackupPlan;
import belt.model.backup.VolumeSnapshot;
import belt.model.setting.BackupSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Takes the snapshots of one backup. Large volumes are uploaded while their containers run. The containers are then paused while the changed
/// chunks of those volumes go to a {@link SpoolRepository} and the small volumes are copied, so the snapshots show all volumes at one moment,
/// as after a crash. The repository is never accessed during the pause. Not thread-safe.
final class Capture {
    /// A smaller volume is copied in full during the pause.
    static final long LIVE_PASS_BYTES = 32L << 20;

    private static final Pattern SAVED = Pattern.compile("(?m)^snapshot (\\p{XDigit}+) saved");
    private static final int EXIT_INCOMPLETE = 3;
    private static final int ATTEMPTS = 3;

    /// File times come from a coarser clock than Java's.
    static final Duration TIME_MARGIN = Duration.ofSeconds(2);

    /// @param parent the snapshot whose unchanged files need not be read; empty to read all
    /// @param flushed a time before the file system was flushed for the live pass; null without one
    private record Source(
            BackupPlan.Member member,
            Path data,
            long diskBytes,
            String parent,
            @Nullable Instant flushed) {
        /// Excludes belt's own files in the volume of a bind mount.
        long userBytes(TreeState whole) throws IOException {
            Path content = data.resolve(ProjectMount.CONTENT);
            boolean bind =
                    member.volume().contains(ProjectMount.VOLUME_INFIX)
                            && !ProjectMount.isNodePath(member.volume())
                            && Files.exists(content, LinkOption.NOFOLLOW_LINKS);
            return (bind ? TreeState.of(content) : whole).bytes();
        }

        SqliteLogs logs() {
            return new SqliteLogs(data);
        }

        /// What a snapshot contains, relative to {@link #directory}.
        List<String> paths() {
            return (logs().exist() ? Stream.of(data, logs().directory()) : Stream.of(data))
                    .map(path -> "./" + path.getFileName())
                    .toList();
        }

        Path directory() {
            return Objects.requireNonNull(data.getParent());
        }
    }

    /// Stores in the repository what was saved of a volume during the pause.
    private record Upload(String volume, Restic.Attempt command) {}

    /// Where the data goes during a pause.
    ///
    /// @param spool null if all volumes are small
    private record Destination(
            Path directory, @Nullable SpoolRepository spool, DiskReserve reserve) {}

    private final Restic restic;
    private final BackupPlan plan;
    private final Workloads workloads;
    private final List<Source> sources = new ArrayList<>();
    private final List<String> written = new ArrayList<>();
    private final String capture = RandomId.next();

    Capture(Restic restic, BackupPlan plan, Workloads workloads) {
        this.restic = restic;
        this.plan = plan;
        this.workloads = workloads;
    }

    /// @return the id of the capture, which is not committed yet
    String run() throws IOException, InterruptedException {
        var hooksRun = new HashSet<List<String>>();
        // Volumes with a hook come last, so that their dumps are as recent as possible.
        for (BackupPlan.Member member :
                plan.members().stream()
                        .sorted(Comparator.comparing(each -> !each.settings().before().isEmpty()))
                        .toList()) {
            Path data = workloads.requireData(member);
            BackupSettings settings = member.settings();
            if (member.skipsHook()) {
                restic.log()
                        .accept(
                                "skipping the before command of "
                                        + member.volume()
                                        + ": service "
                                        + settings.service()
                                        + " is stopped");
            } else if (!settings.before().isEmpty()
                    && hooksRun.add(List.of(settings.service(), settings.before()))) {
                workloads.runHook(settings);
            }
            sources.add(prepare(member, data));
        }
        try {
            if (plan.settings().pauses()) {
                for (Upload each : freeze()) {
                    Programs.Result result = each.command().run();
                    remember(result);
                    requireSnapshot(result, each.volume());
                }
            } else {
                captureRunning();
            }
            for (BackupPlan.Member member : plan.members()) {
                workloads.requireData(member);
            }
            return capture;
        } catch (BackupFailure e) {
            // restic's own "latest" does not know about commits. If this fails, they expire later.
            if (!written.isEmpty()) {
                restic.run(
                        restic.programs().scratch(),
                        Stream.concat(Stream.of("forget", "-q"), written.stream()).toList());
            }
            throw e;
        } finally {
            for (Source source : sources) {
                source.logs().clear();
            }
        }
    }

    private void remember(Programs.Result result) {
        SAVED.matcher(result.out()).results().forEach(saved -> written.add(saved.group(1)));
    }

    private static String requireSnapshot(Programs.Result result, String volume)
            throws BackupFailure {
        Matcher saved = SAVED.matcher(result.require("backing up " + volume));
        if (!saved.find()) {
            throw new BackupFailure("restic saved no snapshot of " + volume);
        }
        return saved.group(1);
    }

    private Source prepare(BackupPlan.Member member, Path data)
            throws IOException, InterruptedException {
        new SqliteLogs(data).clear();
        long bytes = TreeState.of(data).bytes();
        long diskBytes = TreeState.diskBytes(data, restic.programs());
        if (Math.max(bytes, diskBytes) < LIVE_PASS_BYTES) {
            return new Source(member, data, diskBytes, "", null);
        }
        var source = new Source(member, data, diskBytes, findParent(member).orElse(""), null);
        return plan.settings().pauses() ? uploadLive(source, bytes) : source;
    }

    private Source uploadLive(Source source, long bytes) throws IOException, InterruptedException {
        BackupPlan.Member member = source.member();
        Path data = source.data();
        restic.log().accept("uploading " + member.volume() + " while its containers run");
        // tmpfs is never flushed, so its file times say nothing about mapped writes.
        boolean inMemory =
                restic.programs()
                        .run("stat", "-f", "-c", "%T", data.toString())
                        .out()
                        .strip()
                        .equals("tmpfs");
        if (!member.settings().before().isEmpty()) {
            // Otherwise the new dump would count as changed, and be read again during the pause.
            restic.programs().deadline().pause(TIME_MARGIN);
        }
        Instant flushed =
                inMemory ? Instant.MIN : restic.programs().clock().instant().minus(TIME_MARGIN);
        restic.programs()
                .run("sync", "-f", new AdoptedContent(data).find().orElse(data).toString())
                .require("flushing volume " + member.volume());
        Programs.Result live =
                restic.runWhenUnlocked(
                        source.directory(), arguments(source, VolumeSnapshot.Pass.LIVE, bytes));
        Matcher saved =
                SAVED.matcher(
                        live.exit() == EXIT_INCOMPLETE
                                ? live.out()
                                : live.require("backing up " + member.volume()));
        return new Source(
                member, data, source.diskBytes(), saved.find() ? saved.group(1) : "", flushed);
    }

    private Optional<String> findParent(BackupPlan.Member member)
            throws IOException, InterruptedException {
        if (plan.status().check() != null && plan.status().check().damaged()) {
            return Optional.empty();
        }
        // A power loss can keep a file's new content and lose its new times.
        Instant boot =
                restic.programs()
                        .clock()
                        .instant()
                        .minusSeconds(
                                Long.parseLong(
                                        Files.readString(Path.of("/proc/uptime"))
                                                .split("\\.", 2)[0]));
        List<VolumeSnapshot> all =
                SnapshotCatalog.read(restic, List.of(member.volume()), "").snapshots();
        return all.reversed().stream()
                .filter(each -> each.time().isAfter(boot))
                .filter(each ->
                        each.complete()
                                && each.volume().equals(member.volume())
                                && each.scope().equals(plan.scope())
                                && member.identity() != null
                                && each.dataSet().equals(member.dataSet())
                                && (each.pass() == VolumeSnapshot.Pass.FINAL
                                        || !plan.settings().pauses()))
                .findFirst()
                // A mapped file may have been written since the final pass without getting new
                // times.
                .map(last -> all.stream().filter(last::follows).findFirst().orElse(last))
                .map(VolumeSnapshot::id);
    }

    private List<String> arguments(Source source, VolumeSnapshot.Pass pass, long bytes)
            throws IOException {
        Optional<Path> repository = plan.settings().findDirectory().map(Path::of);
        var arguments =
                new ArrayList<>(
                        List.of(
                                "backup",
                                source.parent().isEmpty()
                                        ? "--force"
                                        : "--parent=" + source.parent()));
        arguments.addAll(
                SnapshotCatalog.options(
                        plan,
                        source.member(),
                        pass == VolumeSnapshot.Pass.LIVE
                                ? VolumeSnapshot.liveCapture(capture)
                                : capture,
                        pass,
                        bytes,
                        source.diskBytes(),
                        repository.isPresent() && OwnDisk.holds(repository.get(), source.data())));
        arguments.addAll(source.paths());
        return arguments;
    }

    private void captureRunning() throws IOException, InterruptedException {
        for (Source source : sources) {
            if (!collectLogs(source, restic.programs()) || source.logs().exist()) {
                throw new BackupFailure(
                        "a SQLite database in "
                                + source.member().volume()
                                + " is mounted as a single file, and its log can only be captured while the container is paused; remove pause: false");
            }
            Programs.Result result =
                    restic.runWhenUnlocked(
                            source.directory(),
                            arguments(
                                    source,
                                    VolumeSnapshot.Pass.SINGLE,
                                    source.userBytes(TreeState.of(source.data()))));
            remember(result);
            if (!missedOnlyDeletedFiles(result)) {
                result.require("backing up " + source.member().volume());
            }
        }
    }

    /// Old versions of restic have one exit code for files that were deleted during the backup and for unreadable files.
    static boolean missedOnlyDeletedFiles(Programs.Result result) {
        return result.exit() == EXIT_INCOMPLETE
                && result.err().contains("no such file or directory")
                && result.err()
                        .lines()
                        .allMatch(line ->
                                line.isBlank()
                                        || line.endsWith("no such file or directory")
                                        || line.startsWith("Warning: at least one source file"));
    }

    private List<Upload> freeze() throws IOException, InterruptedException {
        Duration limit =
                Collections.min(
                        plan.members().stream().map(each -> each.settings().maxPause()).toList());
        for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
            Path directory = workloads.createCopyDirectory();
            List<String> parents =
                    sources.stream().map(Source::parent).filter(id -> !id.isEmpty()).toList();
            boolean large = sources.stream().anyMatch(each -> each.flushed() != null);
            SpoolRepository spool =
                    large
                            ? SpoolRepository.create(restic, directory.resolve("spool"), parents)
                            : null;
            var reserve = new DiskReserve(directory);
            try {
                Optional<List<Upload>> uploads =
                        pauseAndSave(new Destination(directory, spool, reserve), limit);
                if (uploads.isPresent()) {
                    return uploads.get();
                }
            } catch (BackupFailure e) {
                if (!reserve.wasReached() || !large || attempt == ATTEMPTS) {
                    throw e;
                }
                catchUp();
            }
        }
        throw new BackupFailure(
                "files kept changing while the containers were paused; stop the other writer");
    }

    /// A further live pass is shorter than the last one, so less changes while it runs.
    private void catchUp() throws IOException, InterruptedException {
        workloads.createCopyDirectory(); // frees the space of the previous one
        restic.log().accept("the changes since the upload do not fit on the disk");
        for (int i = 0; i < sources.size(); i++) {
            Source source = sources.get(i);
            if (source.flushed() != null) {
                sources.set(i, uploadLive(source, TreeState.of(source.data()).bytes()));
            }
        }
    }

    private Optional<List<Upload>> pauseAndSave(Destination destination, Duration limit)
            throws IOException, InterruptedException {
        try (var _ = workloads.pause(plan.volumes(), limit)) {
            Programs bounded = restic.programs().within(limit).guardedBy(destination.reserve());
            Instant start = bounded.clock().instant();
            try {
                Optional<List<Upload>> uploads = save(destination, bounded);
                if (!bounded.deadline().passed()) {
                    return uploads;
                }
            } catch (BackupFailure e) {
                if (!bounded.deadline().passed()) {
                    throw e;
                }
            } finally {
                restic.log()
                        .accept(
                                "writes to "
                                        + String.join(", ", plan.volumes())
                                        + " were paused for "
                                        + Duration.between(start, bounded.clock().instant())
                                                .toMillis()
                                        + " ms");
            }
            throw new BackupFailure(
                    "the changed files were not read within max_pause ("
                            + Durations.text(limit)
                            + "); raise it");
        }
    }

    /// @return empty if the files did not stand still
    private Optional<List<Upload>> save(Destination destination, Programs bounded)
            throws IOException, InterruptedException {
        for (Source source : sources) {
            if (source.flushed() != null) {
                TreeState.invalidateChangedSince(source.data(), source.flushed());
            }
        }
        // This comes second: it may fill the disk, and the live pass that follows relies on the
        // new times.
        for (Source source : sources) {
            if (!collectLogs(source, bounded)) {
                return Optional.empty();
            }
        }
        List<TreeState> before = states();
        var uploads = new ArrayList<Upload>();
        for (int i = 0; i < sources.size(); i++) {
            Source source = sources.get(i);
            long bytes = source.userBytes(before.get(i));
            try {
                uploads.add(
                        source.flushed() == null
                                ? copy(source, bytes, destination, bounded)
                                : spool(source, bytes, destination, bounded));
            } catch (BackupFailure e) {
                if (bounded.deadline().passed()
                        || destination.reserve().wasReached()
                        || before.equals(states())) {
                    throw e;
                }
                return Optional.empty();
            }
        }
        // A container may have started or been resumed in the meantime.
        return before.equals(states()) ? Optional.of(uploads) : Optional.empty();
    }

    private Upload copy(Source source, long bytes, Destination destination, Programs bounded)
            throws IOException, InterruptedException {
        destination.reserve().require(source.diskBytes());
        Path copy = Files.createTempDirectory(destination.directory(), ".");
        var command = new ArrayList<>(List.of("cp", "-a", "--reflink=auto", "-t", copy.toString()));
        command.addAll(source.paths());
        bounded.runInVolume(source.directory(), command)
                .require("copying the files of " + source.data());
        var arguments = new ArrayList<>(arguments(source, VolumeSnapshot.Pass.SINGLE, bytes));
        // The upload may start much later, after other volumes or a wait for the lock.
        arguments.addAll(List.of("--time", SnapshotCatalog.timeText(bounded.clock().instant())));
        return new Upload(source.member().volume(), () -> restic.runWhenUnlocked(copy, arguments));
    }

    private Upload spool(Source source, long bytes, Destination destination, Programs bounded)
            throws IOException, InterruptedException {
        SpoolRepository spool = Objects.requireNonNull(destination.spool());
        Programs.Result result =
                spool.backUp(
                        bounded,
                        source.directory(),
                        arguments(source, VolumeSnapshot.Pass.FINAL, bytes));
        if (!result.succeeded()) {
            // restic deletes a file that it could not finish, so the disk may no longer look full.
            destination
                    .reserve()
                    .require(result.err().contains("no space left") ? Long.MAX_VALUE : 0);
        }
        String snapshot = requireSnapshot(result, source.member().volume());
        return new Upload(source.member().volume(), () -> spool.upload(snapshot));
    }

    private boolean collectLogs(Source source, Programs programs)
            throws IOException, InterruptedException {
        return source.logs()
                .collect(workloads.fileMounts(source.member().volume(), source.data()), programs);
    }

    private List<TreeState> states() throws IOException {
        var states = new ArrayList<TreeState>();
        for (Source source : sources) {
            states.add(TreeState.of(source.data()));
        }
        return states;
    }
}
