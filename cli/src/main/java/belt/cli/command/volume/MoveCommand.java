package belt.cli.command.volume;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Exit;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.command.node.NodeNames;
import belt.cli.output.Result;
import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.operations.cluster.ClusterContext;
import belt.operations.invocation.Risk;
import belt.operations.invocation.Risks;
import belt.operations.plan.PlannedChange;
import belt.operations.volume.ClaimedVolume;
import belt.operations.volume.VolumeMove;
import belt.operations.volume.VolumeMover;
import java.util.List;

/// `belt volume move`.
final class MoveCommand implements Command {
    private final Opt<Boolean> noCopy =
            Opt.flag("--no-copy")
                    .help("change only the claim: the tasks get what NODE has under that name");

    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.SERVICES,
                        "volume move",
                        "Move a claimed volume and its tasks to another node")
                .arguments("VOLUME NODE")
                .options(noCopy)
                .example(
                        "belt volume move shop_data node3",
                        "copies, stops its tasks, copies the rest, starts them")
                .example("belt volume move --no-copy shop_data node3", "when its node is lost")
                .note(
                        "The data travels over SSH through this machine. The other volumes of its tasks move too. If anything fails, the tasks"
                                + " continue where they were.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        ClusterClient manager = call.apis().manager().client();
        List<ClaimedVolume> all = ClaimedVolume.list(manager);
        ClaimedVolume volume = ClaimedVolume.require(all, call.argument(0));
        NodeSummary node = NodeNames.require(manager, call.argument(1));
        if (volume.claim().nodeId().equals(node.id())) {
            call.out().nothingToDo();
            return Exit.DONE;
        }
        List<ClaimedVolume> group = VolumeMove.together(all, volume);
        VolumeMove.requireFit(manager, group, node);
        if (call.has(noCopy)) {
            return claim(call, volume, node);
        }
        List<VolumeMove> moves =
                group.stream().map(each -> new VolumeMove(each, node.hostname())).toList();
        moves.forEach(VolumeMove::check);
        return Execution.of(call, moves, VolumeMove::planned)
                .showing(call.out()::announce)
                .guarded(() ->
                        VolumeMove.findLoss(group)
                                .ifPresent(loss ->
                                        Risks.accept(call.invocation(), loss, Risk.DATA_LOSS)))
                .asking("Move volume " + volume.name() + " to " + node.hostname() + "?")
                .run(() -> {
                    try (var _ = call.interrupts().during(call.again())) {
                        new VolumeMover(ClusterContext.of(call.invocation(), call.cluster()))
                                .run(moves);
                    }
                    group.forEach(each ->
                            call.out()
                                    .result(
                                            Result.of("volume", each.name(), "moved"),
                                            each.name()));
                });
    }

    private static int claim(Call call, ClaimedVolume volume, NodeSummary node)
            throws InterruptedException {
        String old = volume.claim().hostname();
        return Execution.of(
                        call,
                        PlannedChange.update(
                                "volume",
                                volume.name(),
                                old + " → " + node.hostname() + ", without its data"))
                .guarded(() ->
                        Risks.accept(
                                call.invocation(),
                                "the data of volume "
                                        + volume.name()
                                        + " stays behind on "
                                        + old
                                        + VolumeMove.findLoss(List.of(volume))
                                                .map(loss -> "; " + loss)
                                                .orElse(""),
                                Risk.DATA_LOSS))
                .run(() -> {
                    new VolumeMover(ClusterContext.of(call.invocation(), call.cluster()))
                            .claim(volume, node);
                    call.out().result(Result.of("volume", volume.name(), "moved"), volume.name());
                });
    }
}
