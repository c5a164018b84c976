package belt.cluster.data;

import belt.core.codec.RecordCodec;
import belt.model.state.ProjectPreview;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;

/// Prepares the operations that fill other volumes from a backup. The static file of each copy is renamed and the copy is deleted, so
/// the usual checks fail if it shares anything with its source.
final class CopyActions {
    private static final String UP =
            "belt compose -f \"$RESOURCES/preview.yaml\" up -y --preview=copy ";
    private static final String PREVIEW = "trial-copy";

    private final Cluster cluster;
    private final Actions actions;
    private final Shell shell;
    private int restores;

    CopyActions(Cluster cluster, Actions actions) {
        this.cluster = cluster;
        this.actions = actions;
        shell = cluster.shell;
    }

    Action restore(DataSet data, String target, boolean undisturbed) throws Exception {
        Action.Work untouched = backUp(data, undisturbed);
        String sources = data == DataSet.DATABASE ? "app_data,app_wal" : data.volume;
        String copies = sources.replace("app_", "copy" + ++restores + "_");
        Path file =
                cluster.machines
                        .volume(target, copies.split(",", -1)[0])
                        .resolve(Workloads.STATIC_FILE);
        return new Action(
                "belt volume restore -y --accept-risk data-loss %s %s --to %s"
                        .formatted(sources, target, copies),
                Action.Work.NONE,
                () -> {
                    Checks.require(isCopy(file, data), file + " differs from its source");
                    Files.move(file, file.resolveSibling("renamed"));
                },
                () -> {
                    shell.run(
                            "belt volume rm -y --accept-risk data-loss "
                                    + copies.replace(',', ' '));
                    untouched.run();
                });
    }

    Action preview(DataSet data, boolean undisturbed) throws Exception {
        Action.Work untouched = backUp(data, undisturbed);
        String copy = data.volume.replace("app", PREVIEW);
        return new Action(
                UP + "--data-from app",
                this::expire, // a fault may have made an earlier attempt's preview fail
                () ->
                        shell.checks.await(
                                "the preview runs on a copy of " + data.volume,
                                () ->
                                        isCopy(
                                                cluster.machines
                                                        .volume(cluster.nodeOf(copy), copy)
                                                        .resolve("renamed"),
                                                data)),
                () -> {
                    expire();
                    untouched.run();
                });
    }

    private void expire() throws Exception {
        if (isPreviewOpen()) {
            // It sets the expiry first, so its deployment may come too late.
            shell.await(shell.start(UP + "--expires 1s"));
            shell.checks.await("the preview is removed", () -> !isPreviewOpen());
        }
        Checks.require(
                !shell.run("belt volume ls --retained").contains(PREVIEW),
                "a copy of the preview's data is retained");
        for (String worker : cluster.workers) {
            for (String key : List.of("_data", "_wal", "_files")) {
                Checks.require(
                        Files.notExists(cluster.machines.volume(worker, PREVIEW + key)),
                        worker + " still has " + PREVIEW + key);
            }
        }
    }

    private boolean isPreviewOpen() throws Exception {
        return cluster.list("/belt/v1/resources/" + ProjectPreview.KIND.name()).stream()
                .map(each -> Base64.getDecoder().decode(each.text("Payload")))
                .map(RecordCodec.of(ProjectPreview.class)::decode)
                .anyMatch(each -> each.state() != ProjectPreview.State.REMOVED);
    }

    private boolean isCopy(Path file, DataSet data) throws IOException {
        return Files.mismatch(file, cluster.workloads.staticFile(data)) < 0;
    }

    /// @return checks that the source is as it was after the backup
    private Action.Work backUp(DataSet data, boolean undisturbed) throws Exception {
        actions.complete(actions.backup(data));
        List<Object> before = describe(data, undisturbed);
        return () -> {
            List<Object> after = describe(data, undisturbed);
            Checks.require(
                    after.equals(before), "the source has changed from " + before + " to " + after);
        };
    }

    /// Its node, all snapshots and, unless a fault may restart them, its containers.
    private List<Object> describe(DataSet data, boolean undisturbed) throws Exception {
        var facts = new ArrayList<Object>(List.of(cluster.nodeOf(data)));
        try (Stream<Path> snapshots =
                Files.list(cluster.machines.backupDisk().resolve("repository/snapshots"))) {
            snapshots.sorted().forEach(facts::add);
        }
        if (undisturbed) {
            for (Client client : cluster.workloads.clients(data)) {
                facts.add(client.container());
            }
        }
        return facts;
    }
}
