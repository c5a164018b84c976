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

/// Takes the snapshots of one backup. Large volumes are uploaded while their containers run. The containers are then paused for a final pass
/// over what has changed, so the snapshots show all volumes at one moment, as after a crash. Not thread-safe.
final class Capture {
    /// Reading a smaller volume takes less time than starting restic.
    static final long LIVE_PASS_BYTES = 32L << 20;

    private static final Pattern SAVED = Pattern.compile("(?m)^snapshot (\\p{XDigit}+) saved");
    private static final int EXIT_INCOMPLETE = 3;
    private static final int ATTEMPTS = 3;

    /// File times come from a coarser clock than Java's.
    private static final Duration TIME_MARGIN = Duration.ofSeconds(2);

    /// @param parent the snapshot whose unchanged files need not be read; empty to read all
    /// @param flushed a time before the live pass; null without one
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

        Path directory() {
            return Objects.requireNonNull(data.getParent());
        }
    }

    private enum Attempt {
        SAVED,
        LOCKED,
        CHANGED
    }

    private final Restic restic;
    private final BackupPlan plan;
    private final Workloads workloads;
    private final List<Source> sources = new ArrayList<>();
    private final List<String> written = new ArrayList<>();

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
            String capture = plan.settings().pauses() ? capturePaused() : captureRunning();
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

    private Source prepare(BackupPlan.Member member, Path data)
            throws IOException, InterruptedException {
        long bytes = TreeState.of(data).bytes();
        // du reports an error if a file vanishes, and still prints the total.
        String kibibytes =
                restic.programs()
                        .run("du", "-sk", new AdoptedContent(data).find().orElse(data).toString())
                        .out()
                        .replaceFirst("(?s)\\D.*", "");
        long diskBytes = kibibytes.isEmpty() ? bytes : Long.parseLong(kibibytes) * 1024;
        if (bytes < LIVE_PASS_BYTES) {
            return new Source(member, data, diskBytes, "", null);
        }
        var source = new Source(member, data, diskBytes, findParent(member).orElse(""), null);
        if (!plan.settings().pauses()) {
            return source;
        }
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
                        source.directory(),
                        arguments(source, RandomId.next(), VolumeSnapshot.Pass.LIVE, bytes));
        Matcher saved =
                SAVED.matcher(
                        live.exit() == EXIT_INCOMPLETE
                                ? live.out()
                                : live.require("backing up " + member.volume()));
        return new Source(member, data, diskBytes, saved.find() ? saved.group(1) : "", flushed);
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
        return SnapshotCatalog.read(restic, List.of(member.volume()), "")
                .snapshots()
                .reversed()
                .stream()
                .filter(each -> each.time().isAfter(boot))
                .filter(each ->
                        each.complete()
                                && each.scope().equals(plan.scope())
                                && member.identity() != null
                                && each.dataSet().equals(member.dataSet())
                                && (each.pass() == VolumeSnapshot.Pass.FINAL
                                        || !plan.settings().pauses()))
                .map(VolumeSnapshot::id)
                .findFirst();
    }

    private List<String> arguments(
            Source source, String capture, VolumeSnapshot.Pass pass, long bytes) {
        var arguments =
                new ArrayList<>(
                        List.of(
                                "backup",
                                source.parent().isEmpty()
                                        ? "--force"
                                        : "--parent=" + source.parent()));
        arguments.addAll(
                SnapshotCatalog.options(
                        plan, source.member(), capture, pass, bytes, source.diskBytes()));
        arguments.add("./" + source.data().getFileName());
        if (source.logs().exist()) {
            arguments.add("./" + source.logs().directory().getFileName());
        }
        return arguments;
    }

    private String captureRunning() throws IOException, InterruptedException {
        String capture = RandomId.next();
        for (Source source : sources) {
            if (!collectLogs(source, restic) || source.logs().exist()) {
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
                                    capture,
                                    VolumeSnapshot.Pass.SINGLE,
                                    source.userBytes(TreeState.of(source.data()))));
            remember(result);
            if (!missedOnlyDeletedFiles(result)) {
                result.require("backing up " + source.member().volume());
            }
        }
        return capture;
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

    private String capturePaused() throws IOException, InterruptedException {
        for (int changes = 0; changes < ATTEMPTS; ) {
            String capture = RandomId.next();
            switch (attempt(capture)) {
                case SAVED -> {
                    return capture;
                }
                case LOCKED -> restic.awaitShared();
                case CHANGED -> changes++;
            }
        }
        throw new BackupFailure(
                "files kept changing while the containers were paused; stop the other writer, or set pause: false");
    }

    private Attempt attempt(String capture) throws IOException, InterruptedException {
        Duration limit =
                Collections.min(
                        plan.members().stream().map(each -> each.settings().maxPause()).toList());
        List<String> volumes = plan.volumes();
        try (var _ = workloads.pause(volumes, limit)) {
            Restic bounded = restic.within(limit);
            Instant start = restic.programs().clock().instant();
            for (Source source : sources) {
                if (!collectLogs(source, bounded)) {
                    return Attempt.CHANGED;
                }
                if (source.flushed() != null) {
                    TreeState.invalidateChangedSince(source.data(), source.flushed());
                }
            }
            List<TreeState> before = states();
            for (int i = 0; i < sources.size(); i++) {
                Source source = sources.get(i);
                Programs.Result result =
                        bounded.run(
                                source.directory(),
                                arguments(
                                        source,
                                        capture,
                                        source.flushed() == null
                                                ? VolumeSnapshot.Pass.SINGLE
                                                : VolumeSnapshot.Pass.FINAL,
                                        source.userBytes(before.get(i))));
                remember(result);
                if (bounded.programs().deadline().passed()) {
                    throw new BackupFailure(
                            "the final pass did not finish within max_pause ("
                                    + Durations.text(limit)
                                    + "); raise it, or set pause: false and write a dump with before");
                }
                if (Restic.isLocked(result)) {
                    return Attempt.LOCKED;
                }
                if (missedOnlyDeletedFiles(result)) {
                    return Attempt.CHANGED;
                }
                result.require("backing up " + source.member().volume());
            }
            // A container may have started or been resumed in the meantime.
            boolean unchanged = before.equals(states());
            restic.log()
                    .accept(
                            "writes to "
                                    + String.join(", ", volumes)
                                    + " were paused for "
                                    + Duration.between(start, restic.programs().clock().instant())
                                            .toMillis()
                                    + " ms");
            return unchanged ? Attempt.SAVED : Attempt.CHANGED;
        }
    }

    private boolean collectLogs(Source source, Restic bounded)
            throws IOException, InterruptedException {
        return source.logs()
                .collect(
                        workloads.fileMounts(source.member().volume(), source.data()),
                        bounded.programs());
    }

    private List<TreeState> states() throws IOException {
        var states = new ArrayList<TreeState>();
        for (Source source : sources) {
            states.add(TreeState.of(source.data()));
        }
        return states;
    }
}
