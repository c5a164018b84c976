package belt.agent.backup;

import belt.core.json.JsonObject;
import belt.model.backup.BackupEvent;
import belt.model.backup.BackupPlan;
import belt.model.backup.SizeDrop;
import belt.model.backup.SnapshotListing;
import belt.model.backup.VolumeSnapshot;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/// One backup to an open repository: capture, check, commit, report, and removal of expired snapshots.
record BackupRun(Restic restic, BackupPlan plan, Workloads workloads) {
    private static final Duration DATA_CHECK_INTERVAL = Duration.ofDays(7);
    private static final long DATA_CHECK_BYTES = 2L << 30;

    /// restic divides a repository by the first byte of its files' names.
    private static final int MAX_PARTS = 256;

    /// @return the new snapshots
    List<VolumeSnapshot> run() throws IOException, InterruptedException {
        var pruner = new Pruner(restic, plan);
        pruner.reserveSpace();
        try {
            return attempt(pruner);
        } catch (BackupFailure e) {
            if (!pruner.afterFailure(e)) {
                throw e;
            }
        }
        restic.log().accept("repeating the backup");
        try {
            return attempt(pruner);
        } catch (BackupFailure e) {
            // A partial upload must not take the space that other jobs need.
            throw pruner.afterFailure(e)
                    ? new BackupFailure(
                            "there is not enough space even without expired snapshots; add space, or lower keep if it is the repository that is full: "
                                    + e.getMessage())
                    : e;
        }
    }

    private List<VolumeSnapshot> attempt(Pruner pruner) throws IOException, InterruptedException {
        Instant started = now();
        String capture = new Capture(restic, plan, workloads).run();
        check();
        SnapshotCatalog.commit(restic, capture, plan.members().size(), started);
        SnapshotCatalog catalog = SnapshotCatalog.read(restic, plan.volumes(), "");
        List<VolumeSnapshot> saved =
                catalog.snapshots().stream()
                        .filter(each -> each.complete() && each.capture().equals(capture))
                        .toList();
        if (saved.isEmpty()) {
            throw new BackupFailure(
                    "the new snapshot is missing from repository " + plan.settings().repository());
        }
        List<SizeDrop> drops =
                new SnapshotListing(plan.scope(), catalog.snapshots())
                        .dropsBefore(saved.getFirst());
        restic.leader()
                .report(new BackupEvent.Saved(saved, drops.isEmpty() ? null : drops.getFirst()));
        pruner.afterSuccess(catalog, saved);
        drops.forEach(drop -> restic.log().accept(drop.describe() + ", which is kept"));
        saved.forEach(each ->
                restic.log().accept("saved snapshot " + each.shortId() + " of " + each.volume()));
        // The snapshot still protects against mistakes, so it is saved first.
        if (!plan.settings().allowsOwnDisk()
                && saved.stream()
                        .map(VolumeSnapshot::conditions)
                        .anyMatch(each -> each != null && each.ownDisk())) {
            throw OwnDisk.refusal(plan.settings());
        }
        return saved;
    }

    private Instant now() {
        return restic.programs().clock().instant();
    }

    /// A random part of the repository, as `N/PARTS`. restic accepts a size only since 0.13, which Ubuntu 22.04 does not have.
    private String sample() throws IOException, InterruptedException {
        // This fails on a damaged repository, which the check then reports.
        Programs.Result stats = restic.run("stats", "--json", "--no-lock", "--mode", "raw-data");
        long bytes =
                stats.succeeded()
                        ? Long.parseLong(JsonObject.parse(stats.out()).plain("total_size"))
                        : Long.MAX_VALUE;
        int parts = Math.clamp(Math.ceilDiv(bytes, DATA_CHECK_BYTES), 1, MAX_PARTS);
        return (1 + ThreadLocalRandom.current().nextInt(parts)) + "/" + parts;
    }

    /// A new snapshot reuses stored data without looking at it, so it is only as good as the repository.
    private void check() throws IOException, InterruptedException {
        BackupEvent.Checked last = plan.status().check();
        boolean damaged = last != null && last.damaged();
        boolean readsData =
                last == null || damaged || last.time().plus(DATA_CHECK_INTERVAL).isBefore(now());
        String depth =
                damaged
                        ? "--read-data"
                        : readsData ? "--read-data-subset=" + sample() : "--with-cache";
        restic.log().accept("checking the repository");
        // The exclusive lock would block other jobs. It is only needed to rule out that one of them
        // caused an error.
        Programs.Result result = restic.run("check", "-q", "--no-lock", depth);
        if (!result.succeeded()) {
            result =
                    restic.runWhenUnlocked(
                            restic.programs().scratch(), List.of("check", "-q", depth));
        }
        if (result.succeeded() ? readsData : result.err().contains("repository contains errors")) {
            restic.leader().report(new BackupEvent.Checked(now(), !result.succeeded(), damaged));
        }
        result.require("checking repository " + plan.settings().repository());
    }
}
