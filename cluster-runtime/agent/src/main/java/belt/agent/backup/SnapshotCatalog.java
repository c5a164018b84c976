package belt.agent.backup;

import belt.core.json.JsonObject;
import belt.model.backup.BackupPlan;
import belt.model.backup.BackupScope;
import belt.model.backup.VolumeSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The snapshots that belt has written to a repository, and the format of their tags.
///
/// restic saves a snapshot even if files were unreadable, and tags can only be changed under an exclusive lock. A capture is therefore complete
/// only if a tiny commit snapshot names it. A snapshot without a capture has just the volume as its tag, and counts as complete.
///
/// @param snapshots oldest first
/// @param commits the id of each capture's commit snapshot
record SnapshotCatalog(List<VolumeSnapshot> snapshots, Map<String, String> commits) {
    private static final String HOST = "belt";
    private static final String COMMIT_HOST = "belt-commit";
    private static final int ATTEMPTS = 5;

    /// How many snapshots of one origin are read in addition to `keep`. Older ones expire in later runs, and can be restored by id.
    static final int WINDOW = 500;

    /// Reads the recent snapshots of some volumes, and those that were captured with them.
    ///
    /// @param wantedId the beginning of the id of a snapshot to include whatever its age; empty for none
    static SnapshotCatalog read(Restic restic, List<String> volumes, String wantedId)
            throws IOException, InterruptedException {
        Path file = restic.programs().scratch().resolve("snapshots.json");
        for (int attempt = 1; ; attempt++) {
            Programs.Result result =
                    restic.runToFile(
                            file,
                            "snapshots",
                            "--json",
                            "--no-lock",
                            "--host",
                            HOST,
                            "--host",
                            COMMIT_HOST);
            // restic skips a snapshot that it cannot load, such as one that is being removed.
            boolean skipped =
                    result.err().contains("Ignoring") || result.err().contains("load snapshot");
            if (!skipped || attempt == ATTEMPTS) {
                result.require("listing the snapshots");
                if (skipped) {
                    restic.log().accept("some snapshots are unreadable: " + result.reason());
                }
                return parse(
                        file, volumes, wantedId, restic.settings().retention().total() + WINDOW);
            }
        }
    }

    /// Omits the live passes of backups that succeeded.
    List<VolumeSnapshot> withoutFinishedUploads() {
        Set<String> finished =
                commits.keySet().stream()
                        .map(VolumeSnapshot::liveCapture)
                        .collect(Collectors.toSet());
        return snapshots.stream().filter(each -> !finished.contains(each.capture())).toList();
    }

    /// Reads the file several times, because the list of an old repository does not fit in memory.
    static SnapshotCatalog parse(Path file, List<String> volumes, String wantedId, long window)
            throws IOException {
        Set<String> complete = completeCaptures(file);
        var captures = new HashSet<String>();
        var newest = new HashMap<List<Object>, PriorityQueue<VolumeSnapshot>>();
        Consumer<VolumeSnapshot> select =
                each -> {
                    PriorityQueue<VolumeSnapshot> series =
                            newest.computeIfAbsent(
                                    List.of(
                                            each.volume(),
                                            each.scope(),
                                            each.dataSet(),
                                            each.job(),
                                            each.complete(),
                                            each.hookSkipped(),
                                            each.isEmpty()),
                                    _ ->
                                            new PriorityQueue<>(
                                                    Comparator.comparing(VolumeSnapshot::time)));
                    series.add(each);
                    if (series.size() > window) {
                        series.remove();
                    }
                    if (!wantedId.isEmpty() && each.id().startsWith(wantedId)) {
                        captures.add(each.capture());
                    }
                };
        forEachEntry(
                file,
                entry ->
                        snapshots(entry, complete)
                                .filter(each -> volumes.contains(each.volume()))
                                .forEach(select));
        newest.values().forEach(series -> series.forEach(each -> captures.add(each.capture())));

        var snapshots = new ArrayList<VolumeSnapshot>();
        var commits = new HashMap<String, String>();
        forEachEntry(
                file,
                entry -> {
                    snapshots(entry, complete)
                            .filter(each -> captures.contains(each.capture()))
                            .forEach(snapshots::add);
                    if (captures.contains(tag(entry, "commit"))) {
                        commits.put(tag(entry, "commit"), entry.text("id"));
                    }
                });
        snapshots.sort(Comparator.comparing(VolumeSnapshot::time));
        return new SnapshotCatalog(snapshots, commits);
    }

    private static void forEachEntry(Path file, Consumer<JsonObject> action) throws IOException {
        try (var in = Files.newInputStream(file)) {
            try {
                JsonObject.forEach(in, action);
            } catch (IOException e) {
                throw new BackupFailure(
                        "cannot read " + file + ", the disk may be full: " + e.getMessage());
            }
        }
    }

    /// The captures that have as many snapshots as their commit states.
    private static Set<String> completeCaptures(Path file) throws IOException {
        var missing = new HashMap<String, Long>();
        forEachEntry(
                file,
                entry -> {
                    String committed = tag(entry, "commit");
                    if (committed.isEmpty()) {
                        missing.merge(tag(entry, "capture"), -1L, Long::sum);
                    } else {
                        missing.merge(committed, number(entry, "volumes"), Long::sum);
                    }
                });
        missing.values().removeIf(count -> count != 0);
        return missing.keySet();
    }

    private static Stream<VolumeSnapshot> snapshots(JsonObject entry, Set<String> complete) {
        if (!entry.text("hostname").equals(HOST)) {
            return Stream.empty();
        }
        String id = entry.text("id");
        Instant time = entry.time("time");
        String capture = tag(entry, "capture");
        if (capture.isEmpty()) {
            return entry.texts("tags").stream()
                    .map(volume ->
                            new VolumeSnapshot(
                                    id,
                                    time,
                                    volume,
                                    BackupScope.UNKNOWN,
                                    "",
                                    id + volume,
                                    volume,
                                    VolumeSnapshot.Pass.SINGLE,
                                    -1,
                                    -1,
                                    true,
                                    false,
                                    null));
        }
        return Stream.of(VolumeSnapshot.Pass.values())
                .filter(pass -> pass.name().equalsIgnoreCase(tag(entry, "pass")))
                .map(pass ->
                        new VolumeSnapshot(
                                id,
                                time,
                                tag(entry, "volume"),
                                new BackupScope(tag(entry, "cluster"), tag(entry, "incarnation")),
                                tag(entry, "data"),
                                capture,
                                tag(entry, "job"),
                                pass,
                                number(entry, "bytes"),
                                number(entry, "disk"),
                                complete.contains(capture),
                                tag(entry, "before").equals("skipped"),
                                tag(entry, "paused").isEmpty()
                                        ? null
                                        : new VolumeSnapshot.Conditions(
                                                tag(entry, "paused").equals("true"),
                                                tag(entry, "own-disk").equals("true"))));
    }

    private static String tag(JsonObject entry, String name) {
        String prefix = "belt." + name + "=";
        return entry.texts("tags").stream()
                .filter(tag -> tag.startsWith(prefix))
                .map(tag -> tag.substring(prefix.length()))
                .findFirst()
                .orElse("");
    }

    private static long number(JsonObject entry, String name) {
        String text = tag(entry, name);
        return text.matches("\\d{1,18}") ? Long.parseLong(text) : -1;
    }

    /// The options of `restic backup` that describe a snapshot.
    static List<String> options(
            BackupPlan plan,
            BackupPlan.Member member,
            String capture,
            VolumeSnapshot.Pass pass,
            long bytes,
            long diskBytes,
            boolean ownDisk) {
        // Until the volume has an identity, its snapshots continue those without an owner.
        BackupScope scope = member.identity() == null ? BackupScope.UNKNOWN : plan.scope();
        String tags =
                String.join(
                        ",",
                        "belt.volume=" + member.volume(),
                        "belt.cluster=" + scope.cluster(),
                        "belt.incarnation=" + scope.incarnation(),
                        "belt.data=" + member.dataSet(),
                        "belt.capture=" + capture,
                        "belt.job=" + plan.settings().volume(),
                        "belt.pass=" + pass.name().toLowerCase(Locale.ROOT),
                        "belt.bytes=" + bytes,
                        "belt.disk=" + diskBytes,
                        "belt.paused="
                                + (plan.settings().pauses() && pass != VolumeSnapshot.Pass.LIVE),
                        "belt.own-disk=" + ownDisk);
        if (plan.members().stream().anyMatch(BackupPlan.Member::skipsHook)) {
            tags += ",belt.before=skipped";
        }
        return List.of(
                "--host",
                HOST,
                "--tag",
                pass == VolumeSnapshot.Pass.LIVE ? tags : member.volume() + "," + tags);
    }

    /// The value of `--time`. restic runs in UTC.
    static String timeText(Instant time) {
        return DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSSSSSSSS")
                .withZone(ZoneOffset.UTC)
                .format(time);
    }

    /// Marks a capture as complete.
    ///
    /// @param started a time before the capture, so that restic's own `latest` is never a commit snapshot
    static void commit(Restic restic, String capture, int volumes, Instant started)
            throws IOException, InterruptedException {
        Path scratch = restic.programs().scratch();
        Files.writeString(scratch.resolve(COMMIT_HOST), capture + "\n");
        restic.runWhenUnlocked(
                        scratch,
                        List.of(
                                "backup",
                                "-q",
                                "--force",
                                "--host",
                                COMMIT_HOST,
                                "--tag",
                                "belt.commit=" + capture + ",belt.volumes=" + volumes,
                                "--time",
                                timeText(started),
                                COMMIT_HOST))
                .require("committing the snapshot");
    }
}
