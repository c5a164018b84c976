package belt.agent.backup;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.json.Json;
import belt.model.backup.BackupScope;
import belt.model.backup.SnapshotListing;
import belt.model.backup.VolumeSnapshot;
import belt.model.setting.BackupSettings;
import belt.model.setting.KeepPolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Which snapshots expire, and which one is the latest.
class SnapshotRulesTest {
    @Test
    void aSnapshotOfAnOlderVersionIsConsistentOnlyIfNothingSuggestsOtherwise() {
        Duration pause = BackupSettings.DEFAULT_MAX_PAUSE;
        assertThat(isConsistent(VolumeSnapshot.Pass.SINGLE, 1, "", pause)).isTrue();
        assertThat(isConsistent(VolumeSnapshot.Pass.FINAL, 1L << 30, "dump", Duration.ZERO))
                .isTrue();
        assertThat(isConsistent(VolumeSnapshot.Pass.SINGLE, 1, "", Duration.ZERO)).isFalse();
        assertThat(isConsistent(VolumeSnapshot.Pass.SINGLE, 1, "dump", pause)).isFalse();
        assertThat(isConsistent(VolumeSnapshot.Pass.SINGLE, 1L << 30, "", pause)).isFalse();
    }

    private static boolean isConsistent(
            VolumeSnapshot.Pass pass, long bytes, String before, Duration pause) {
        return new VolumeSnapshot(
                        "id",
                        Instant.EPOCH,
                        "data",
                        BackupScope.UNKNOWN,
                        "",
                        "",
                        "data",
                        pass,
                        bytes,
                        bytes,
                        true,
                        false,
                        null)
                .findInconsistency(
                        new BackupSettings(
                                "data", "/backups", 0, "db", before, pause, pause, pause))
                .isEmpty();
    }

    private static final BackupScope PRODUCTION = new BackupScope("production", "");
    private static final BackupScope RESTORED = new BackupScope("production", "second");
    private static final BackupScope STAGING = new BackupScope("staging", "");

    private final List<VolumeSnapshot> all = new ArrayList<>();
    private int taken;

    private VolumeSnapshot add(BackupScope scope, String dataSet, long bytes, boolean complete) {
        return add(scope, dataSet, bytes, complete, false);
    }

    private VolumeSnapshot add(
            BackupScope scope, String dataSet, long bytes, boolean complete, boolean stopped) {
        String id = "s" + ++taken;
        all.add(
                new VolumeSnapshot(
                        id,
                        Instant.ofEpochSecond(taken),
                        "data",
                        scope,
                        dataSet,
                        id,
                        "data",
                        VolumeSnapshot.Pass.SINGLE,
                        bytes,
                        bytes,
                        complete,
                        stopped,
                        new VolumeSnapshot.Conditions(true, false)));
        return all.getLast();
    }

    private VolumeSnapshot add(BackupScope scope, String dataSet) {
        return add(scope, dataSet, 100, true);
    }

    private List<VolumeSnapshot> withWal(VolumeSnapshot data, String dataSet) {
        all.add(
                new VolumeSnapshot(
                        data.id() + "w",
                        data.time(),
                        "wal",
                        data.scope(),
                        dataSet,
                        data.capture(),
                        "data",
                        data.pass(),
                        1,
                        1,
                        true,
                        false,
                        new VolumeSnapshot.Conditions(true, false)));
        return List.of(data, all.getLast());
    }

    private Optional<VolumeSnapshot> latest(BackupScope scope, String dataSet) {
        return new SnapshotListing(scope, all).findLatest("data", dataSet);
    }

    @Test
    void retentionStaysWithinOneClusterAndIdentity() {
        add(BackupScope.UNKNOWN, "");
        add(STAGING, "a");
        add(RESTORED, "a");
        add(PRODUCTION, "b");
        VolumeSnapshot own = add(PRODUCTION, "a");
        List<VolumeSnapshot> saved = List.of(add(PRODUCTION, "a"));
        assertThat(Retention.expired(all, saved, KeepPolicy.ofLast(1))).containsExactly(own);
        assertThat(Retention.expired(all, saved, KeepPolicy.ofLast(0))).isEmpty();
    }

    @Test
    void capturesExpireWholeAndOnlyIfAllTheirDataSetsContinue() {
        withWal(add(PRODUCTION, "a"), "lost");
        List<VolumeSnapshot> previous = withWal(add(PRODUCTION, "a"), "w");
        assertThat(Retention.expired(all, withWal(add(PRODUCTION, "a"), "w"), KeepPolicy.ofLast(1)))
                .hasSameElementsAs(previous);
    }

    @Test
    void incompleteSnapshotsDoNotCount() {
        VolumeSnapshot good = add(PRODUCTION, "a");
        add(PRODUCTION, "a", 100, false);
        assertThat(latest(PRODUCTION, "a")).contains(good);
        assertThat(Retention.expired(all, List.of(add(PRODUCTION, "a")), KeepPolicy.ofLast(2)))
                .isEmpty();
    }

    @Test
    void anEmptiedVolumeKeepsItsLastSnapshotWithData() {
        VolumeSnapshot older = add(PRODUCTION, "a");
        add(PRODUCTION, "a");
        VolumeSnapshot empty = add(PRODUCTION, "a", 0, true);
        assertThat(
                        Retention.expired(
                                all, List.of(add(PRODUCTION, "a", 0, true)), KeepPolicy.ofLast(1)))
                .containsExactly(empty, older);
        assertThat(latest(PRODUCTION, "a")).isEmpty();
    }

    private void backUpKeepingOne(long bytes) {
        all.removeAll(
                Retention.expired(
                        all, List.of(add(PRODUCTION, "a", bytes, true)), KeepPolicy.ofLast(1)));
    }

    @Test
    void theSnapshotBeforeASharpDropStaysUntilTheVolumeHasGrownBack() {
        VolumeSnapshot full = add(PRODUCTION, "a", 1000, true);
        for (long bytes : List.of(400L, 410L, 700L, 0L, 800L, 850L)) {
            backUpKeepingOne(bytes);
            assertThat(all).contains(full).hasSizeLessThan(5);
            assertThat(latest(PRODUCTION, "a")).isEmpty();
        }
        for (long bytes : List.of(950L, 600L, 400L)) {
            backUpKeepingOne(bytes);
            assertThat(all).containsExactly(latest(PRODUCTION, "a").orElseThrow());
        }
    }

    @Test
    void aReinitializedVolumeIsNotLatest() {
        add(PRODUCTION, "lost", 1000, true);
        add(PRODUCTION, "blank", 40, true);
        assertThat(latest(PRODUCTION, "blank")).isEmpty();
    }

    @Test
    void latestPrefersTheClosestOriginAndNeverGuesses() {
        var fresh = new BackupScope("fresh", "");
        VolumeSnapshot own = add(PRODUCTION, "a");
        assertThat(latest(fresh, "")).contains(own);
        assertThat(latest(fresh, "running")).isEmpty();
        add(STAGING, "s");
        assertThat(latest(fresh, "")).isEmpty();
        assertThat(latest(PRODUCTION, "after-no-copy")).contains(own);
        assertThat(latest(RESTORED, "a")).contains(own);
        add(RESTORED, "a");
        assertThat(latest(PRODUCTION, "a")).contains(own);
    }

    @Test
    void aDeletedFileIsToleratedAndAnUnreadableOneIsNot() {
        String deleted =
                "error: lstat _data/a: no such file or directory\nWarning: at least one source file could not be read\n";
        assertThat(Capture.missedOnlyDeletedFiles(new Programs.Result(3, "", deleted))).isTrue();
        assertThat(
                        Capture.missedOnlyDeletedFiles(
                                new Programs.Result(
                                        3,
                                        "",
                                        "error: read _data/b: input/output error\n" + deleted)))
                .isFalse();
    }

    @Test
    void aCatalogHoldsTheNewestSnapshotsAndTheWantedOne(@TempDir Path directory)
            throws IOException {
        Path file =
                Files.writeString(
                        directory.resolve("snapshots.json"),
                        Json.compact(
                                IntStream.range(100, 200)
                                        .mapToObj(i ->
                                                Map.of(
                                                        "id",
                                                        "s" + i,
                                                        "time",
                                                        Instant.ofEpochSecond(i),
                                                        "hostname",
                                                        "belt",
                                                        "tags",
                                                        List.of(i % 2 == 0 ? "data" : "other"),
                                                        "summary",
                                                        Map.of("path", "\"}\\")))
                                        .toList()));
        assertThat(SnapshotCatalog.parse(file, List.of("data"), "s100", 2).snapshots())
                .extracting(VolumeSnapshot::id)
                .containsExactly("s100", "s196", "s198");
    }

    @Test
    void anEarlierVolumeIsNotLatestIfAnOlderNodeHasBackedUpSince() {
        VolumeSnapshot earlier = add(PRODUCTION, "a");
        assertThat(latest(PRODUCTION, "b")).contains(earlier);
        add(BackupScope.UNKNOWN, "");
        assertThat(latest(PRODUCTION, "b")).isEmpty();
    }

    @Test
    void keepsTheNewestCompleteBackupOfEachDayWeekAndMonth() {
        for (int halfDay = 0; halfDay < 200; halfDay++) {
            taken = halfDay * 43_200;
            VolumeSnapshot snapshot = add(PRODUCTION, "a", 100, halfDay != 197);
            if (snapshot.complete()) {
                all.removeAll(
                        Retention.expired(all, List.of(snapshot), new KeepPolicy(2, 3, 2, 3)));
            }
        }
        assertThat(all)
                .extracting(each -> each.time().toString().substring(5, 13))
                .containsExactly(
                        "02-28T12",
                        "03-31T12",
                        "04-05T12",
                        "04-08T12",
                        "04-09T00",
                        "04-10T00",
                        "04-10T12");
    }

    @Test
    void theLastBackupOfAStoppedServiceStaysForItsPeriod() {
        var daily = new KeepPolicy(0, 2, 0, 0);
        VolumeSnapshot withDump = add(PRODUCTION, "a");
        VolumeSnapshot earlier = add(PRODUCTION, "a", 100, true, true);
        VolumeSnapshot last = add(PRODUCTION, "a", 100, true, true);
        taken = 86_400;
        assertThat(Retention.expired(all, List.of(add(PRODUCTION, "a")), daily))
                .containsExactly(earlier);
        taken = 2 * 86_400;
        assertThat(Retention.expired(all, List.of(add(PRODUCTION, "a")), daily))
                .containsExactly(last, earlier, withDump);
    }

    @Test
    void onlyAStorageErrorFreesTheRepository() {
        assertThat(List.of("no space left on device", "disk quota exceeded", "QuotaExceeded"))
                .allMatch(Pruner::isFull);
        assertThat(
                        List.of(
                                "backing up shop_quotas failed: input/output error",
                                "the before command of data failed: No space left on device"))
                .noneMatch(Pruner::isFull);
    }
}
