package belt.agent.backup;

import belt.core.Deadline;
import belt.core.Words;
import belt.model.backup.BackupEvent;
import belt.model.backup.BackupPlan;
import belt.model.backup.SnapshotListing;
import belt.model.backup.VolumeSnapshot;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// One backup to an open repository: capture, check, commit, report, and removal of expired snapshots.
record BackupRun(Restic restic, BackupPlan plan, Workloads workloads) {
    private static final Duration DATA_CHECK_INTERVAL = Duration.ofDays(7);
    private static final String DATA_CHECK_SIZE = "2G";

    /// How long a run waits for the exclusive lock before it leaves expired snapshots to the next run.
    private static final Duration PRUNE_PATIENCE = Duration.ofSeconds(20);

    /// After this time without pruning, a run waits as long as it takes.
    private static final Duration PRUNE_OVERDUE = Duration.ofDays(2);

    void run() throws IOException, InterruptedException {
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
        restic.leader().report(new BackupEvent.Saved(saved));
        prune(catalog, Retention.expired(catalog.snapshots(), saved, plan.settings().keep()));
        new SnapshotListing(plan.scope(), catalog.snapshots())
                .dropsBefore(saved.getFirst())
                .forEach(drop -> restic.log().accept(drop.describe() + ", which is kept"));
        saved.forEach(each ->
                restic.log().accept("saved snapshot " + each.shortId() + " of " + each.volume()));
    }

    private Instant now() {
        return restic.programs().clock().instant();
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
                        : readsData ? "--read-data-subset=" + DATA_CHECK_SIZE : "--with-cache";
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

    private void prune(SnapshotCatalog catalog, List<VolumeSnapshot> expired)
            throws IOException, InterruptedException {
        BackupEvent.Pruned failure = plan.status().pruneFailure();
        String error = "";
        if (!expired.isEmpty()) {
            var arguments = new ArrayList<>(List.of("forget", "-q", "--prune"));
            expired.stream()
                    .flatMap(each ->
                            Stream.concat(
                                    Stream.of(each.id()),
                                    Stream.ofNullable(catalog.commits().get(each.capture()))))
                    .distinct()
                    .forEach(arguments::add);
            boolean overdue = failure != null && failure.time().plus(PRUNE_OVERDUE).isBefore(now());
            Programs.Result result =
                    restic.runWhenUnlocked(
                            restic.programs().scratch(),
                            arguments,
                            overdue ? restic.programs().deadline() : Deadline.in(PRUNE_PATIENCE));
            error =
                    result.succeeded()
                            ? ""
                            : Restic.isLocked(result)
                                    ? "the repository is in use"
                                    : result.reason();
            restic.log()
                    .accept(
                            error.isEmpty()
                                    ? "removed "
                                            + Words.count(
                                                    expired.size(),
                                                    "expired or intermediate snapshot")
                                    : "expired snapshots remain until the next backup: " + error);
        }
        if (failure != null || !error.isEmpty()) {
            restic.leader().report(new BackupEvent.Pruned(now(), error));
        }
    }
}
