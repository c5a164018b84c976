package belt.cli.command.volume;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.command.node.NodeNames;
import belt.cli.output.Result;
import belt.cli.problem.CliProblem;
import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.Durations;
import belt.operations.data.DataWiring;
import belt.operations.data.volume.BackupHealth;
import belt.operations.data.volume.BackupJob;
import belt.operations.data.volume.ClaimedVolume;
import belt.operations.data.volume.SnapshotChoice;
import belt.operations.data.volume.SnapshotSource;
import belt.operations.data.volume.VolumeMove;
import belt.operations.data.volume.VolumeProblem;
import belt.operations.data.volume.VolumeRestore;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.invocation.Risk;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// `belt volume restore`.
final class RestoreCommand implements Command {

    private final Opt<String> snapshot =
            Opt.of("--snapshot", "ID", RestoreCommand::snapshot)
                    .orElse(SnapshotChoice.LATEST)
                    .help(
                            "ID of the snapshot to restore, or latest; add IDs for the task's other volumes after commas");
    private final Opt<String> to =
            Opt.of("--to", "TARGET", text -> text)
                    .help("restore to another volume, or to a local directory such as ./dir");
    private final Opt<Boolean> allowEmpty =
            Opt.flag("--allow-empty")
                    .help("continue if another volume on the lost node has no snapshot");
    private final Opt<Boolean> allowInconsistent =
            Opt.flag("--allow-inconsistent")
                    .help(
                            "restore a snapshot that is incomplete or was taken without a pause; with --to, also only some of the volumes captured together");

    @Override
    public Spec spec() {
        return Spec.of(Spec.Group.SERVICES, "volume restore", "Restore a volume from a backup")
                .arguments("VOLUME [NODE]")
                .options(snapshot, to, allowEmpty, allowInconsistent)
                .example(
                        "belt volume restore shop_data node3",
                        "restore on node3 after losing the original node")
                .example(
                        "belt volume restore --snapshot 4bba301e shop_data",
                        "restore in place, using an ID from belt volume snapshots shop_data")
                .example(
                        "belt volume restore shop_data,shop_wal --to staging_data,staging_wal",
                        "fill another project's volumes")
                .example("belt volume restore shop_data --to ./data", "download the files")
                .note(
                        "Volumes that were backed up together are restored together. Their tasks keep running"
                                + " until the download finishes. Overwriting existing data requires --accept-risk data-loss.");
    }

    private static String snapshot(String text) {
        if (!text.matches("(" + SnapshotChoice.LATEST + "|[0-9a-f]{4,64})(,[0-9a-f]{4,64})*")) {
            throw new IllegalArgumentException(
                    "expected latest or a snapshot ID, such as 4bba301e");
        }
        return text;
    }

    @Override
    public int run(Call call) throws InterruptedException {
        Optional<String> target = call.find(to);
        if (target.isEmpty()) {
            return restoreInPlace(call);
        }
        if (call.has(allowEmpty) || call.get(snapshot).contains(",")) {
            throw new BeltException.InvalidInput(
                    CliProblem.BAD_ARGUMENTS,
                    "--to restores the volumes of one snapshot, and takes neither several IDs nor --allow-empty");
        }
        return new RestoreElsewhere(
                        call,
                        new SnapshotSource.Request(
                                call.get(snapshot), call.has(allowInconsistent), target.get()))
                .run();
    }

    private int restoreInPlace(Call call) throws InterruptedException {
        ClusterClient manager = call.apis().manager().client();
        BackupJob job = BackupJob.require(manager, call.argument(0));
        NodeSummary node =
                call.arguments().size() > 1
                        ? NodeNames.require(call, manager, call.argument(1))
                        : presentNode(manager, job.volume());
        var restore =
                new DataWiring(
                                ClusterContext.of(call.invocation(), call.cluster()),
                                call.interrupts()::handedOver)
                        .restore(job, node);
        List<PlannedChange> plan =
                Stream.concat(Stream.of(job.volume()), restore.affected().stream())
                        .distinct()
                        .map(name ->
                                PlannedChange.update(
                                        "volume",
                                        name,
                                        name.equals(job.volume())
                                                ? Phrase.of(
                                                        "volume.restore",
                                                        "the snapshot {0}, on {1}",
                                                        call.get(snapshot),
                                                        node.hostname())
                                                : Phrase.of(
                                                        "volume.restore-matching",
                                                        "its matching snapshot, if there is one, on {0}",
                                                        node.hostname())))
                        .toList();
        Stream<PlannedChange> lost =
                restore.lost().stream()
                        .map(name ->
                                PlannedChange.update(
                                        "volume",
                                        name,
                                        Phrase.of(
                                                "volume.restore-recreate",
                                                "has no backup, and is recreated on {0}",
                                                node.hostname())));
        Stream<PlannedChange> moved = restore.plannedMoves().stream().map(VolumeMove::planned);
        var request =
                new VolumeRestore.Request(
                        List.of(call.get(snapshot).split(",")),
                        call.has(allowEmpty),
                        call.has(allowInconsistent));
        return Execution.of(call, Stream.concat(plan.stream(), Stream.concat(lost, moved)).toList())
                .guarded(() ->
                        restore.findLoss()
                                .ifPresent(loss ->
                                        call.risks()
                                                .accept(
                                                        loss + lastBackup(call, manager, job),
                                                        Risk.DATA_LOSS)))
                .run(() -> {
                    try (var _ = call.interrupts().during(call.again())) {
                        restore.run(request)
                                .forEach(name ->
                                        call.out()
                                                .result(
                                                        Result.of("volume", name, "restored"),
                                                        name));
                    }
                });
    }

    /// Uses the managers' record, because reading the repository would start a task.
    private String lastBackup(Call call, ClusterClient manager, BackupJob job) {
        if (!call.get(snapshot).startsWith(SnapshotChoice.LATEST)) {
            return "";
        }
        Instant now = call.io().clock().instant();
        List<ClaimedVolume> volume =
                ClaimedVolume.list(manager).stream()
                        .filter(each -> each.name().equals(job.volume()))
                        .toList();
        return Optional.ofNullable(BackupHealth.of(manager, volume, now).get(job.volume()))
                .flatMap(BackupHealth::time)
                .map(time ->
                        "; the last recorded backup of %s was made at %s (%s ago)"
                                .formatted(
                                        job.volume(),
                                        time,
                                        Durations.text(
                                                Duration.between(
                                                        time, now.isBefore(time) ? time : now))))
                .orElse("");
    }

    private static NodeSummary presentNode(ClusterClient manager, String name) {
        Optional<ClaimedVolume> volume =
                ClaimedVolume.list(manager).stream()
                        .filter(each -> each.name().equals(name))
                        .findFirst();
        return volume.filter(ClaimedVolume::reachable)
                .flatMap(ClaimedVolume::node)
                .orElseThrow(() ->
                        new BeltException.InvalidInput(
                                        VolumeProblem.CANNOT_MOVE,
                                        volume.map(each ->
                                                        "the node of volume "
                                                                + name
                                                                + " is "
                                                                + (each.node().isEmpty()
                                                                        ? "gone"
                                                                        : "down")
                                                                + ": specify another node")
                                                .orElse(
                                                        "volume "
                                                                + name
                                                                + " has no node yet: specify one"))
                                .withRemedy("belt volume restore " + name + " NODE"));
    }
}
