package belt.cli.command.volume;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.command.node.NodeNames;
import belt.cli.output.Result;
import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.operations.cluster.ClusterContext;
import belt.operations.invocation.Risk;
import belt.operations.invocation.Risks;
import belt.operations.plan.PlannedChange;
import belt.operations.volume.BackupJob;
import belt.operations.volume.ClaimedVolume;
import belt.operations.volume.VolumeMove;
import belt.operations.volume.VolumeProblem;
import belt.operations.volume.VolumeRestore;
import java.util.List;

/// `belt volume restore`.
final class RestoreCommand implements Command {
    private static final String LATEST = "latest";

    private final Opt<String> snapshot =
            Opt.of("--snapshot", "ID", RestoreCommand::snapshot).orElse(LATEST).help("which one");

    @Override
    public Spec spec() {
        return Spec.of(Spec.Group.SERVICES, "volume restore", "Replace a volume's data by a backup")
                .arguments("VOLUME [NODE]")
                .options(snapshot)
                .example("belt volume restore shop_data node3", "after its node was lost")
                .example(
                        "belt volume restore --snapshot 4bba301e shop_data",
                        "where it is; ids: belt logs shop_data-backup")
                .note(
                        "Its tasks stop only after the snapshot is fetched. It needs --accept-risk data-loss.");
    }

    private static String snapshot(String text) {
        if (!text.matches(LATEST + "|[0-9a-f]{4,64}")) {
            throw new IllegalArgumentException(
                    "neither latest nor the id of a snapshot, as in 4bba301e");
        }
        return text;
    }

    @Override
    public int run(Call call) throws InterruptedException {
        ClusterClient manager = call.apis().manager().client();
        ClaimedVolume volume = ClaimedVolume.require(ClaimedVolume.list(manager), call.argument(0));
        BackupJob.require(volume);
        NodeSummary node =
                call.arguments().size() > 1
                        ? NodeNames.require(manager, call.argument(1))
                        : volume.node()
                                .filter(_ -> volume.reachable())
                                .orElseThrow(() ->
                                        new BeltException.InvalidInput(
                                                        VolumeProblem.CANNOT_MOVE,
                                                        "the node of volume "
                                                                + volume.name()
                                                                + " is "
                                                                + (volume.node().isEmpty()
                                                                        ? "gone"
                                                                        : "down")
                                                                + ": name another")
                                                .withRemedy(
                                                        "belt volume restore "
                                                                + volume.name()
                                                                + " NODE"));
        if (!node.id().equals(volume.claim().nodeId())) {
            VolumeMove.requireFit(manager, List.of(volume), node);
        }
        VolumeMove.requireRestarts(volume);
        return Execution.of(
                        call,
                        PlannedChange.update(
                                "volume",
                                volume.name(),
                                "the snapshot " + call.get(snapshot) + ", on " + node.hostname()))
                .guarded(() ->
                        Risks.accept(
                                call.invocation(),
                                "what was written to "
                                        + volume.name()
                                        + " since the snapshot is lost"
                                        + VolumeMove.findLoss(List.of(volume))
                                                .filter(_ ->
                                                        !node.id().equals(volume.claim().nodeId()))
                                                .map(loss -> "; " + loss)
                                                .orElse(""),
                                Risk.DATA_LOSS))
                .run(() -> {
                    try (var _ = call.interrupts().during(call.again())) {
                        new VolumeRestore(ClusterContext.of(call.invocation(), call.cluster()))
                                .run(volume, call.get(snapshot), node);
                    }
                    call.out()
                            .result(Result.of("volume", volume.name(), "restored"), volume.name());
                });
    }
}
