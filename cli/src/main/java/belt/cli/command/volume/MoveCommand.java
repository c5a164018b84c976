package belt.cli.command.volume;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Exit;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.command.node.NodeNames;
import belt.cli.output.Result;
import belt.client.ClaimSummary;
import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.operations.data.DataWiring;
import belt.operations.data.volume.ClaimMismatch;
import belt.operations.data.volume.ClaimedVolume;
import belt.operations.data.volume.RetainedCopy;
import belt.operations.data.volume.TargetDataCheck;
import belt.operations.data.volume.VolumeMove;
import belt.operations.data.volume.VolumeRevert;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.invocation.RequestProblem;
import belt.operations.workspace.invocation.Risk;
import belt.operations.workspace.invocation.Risks;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/// `belt volume move`.
final class MoveCommand implements Command {
    private final Opt<Boolean> noCopy =
            Opt.flag("--no-copy")
                    .help("move only the claim; tasks use whatever data the volume has on NODE");

    private final Opt<List<String>> retained =
            Opt.commaList("--retained", "ID")
                    .help("restore this retained copy on NODE instead of copying data");

    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.SERVICES,
                        "volume move",
                        "Move a claimed volume and its tasks to another node")
                .arguments("VOLUME NODE")
                .options(noCopy, retained)
                .example(
                        "belt volume move shop_data node3",
                        "copy the data, stopping the tasks only for the final sync")
                .example(
                        "belt volume move --no-copy shop_data node3",
                        "reassign the volume after losing its node")
                .example(
                        "belt volume move --retained 3k9x0c1m7qaz shop_data node2",
                        "undo a move or restore")
                .note(
                        "Data is transferred directly between the nodes if possible, and otherwise through this"
                                + " computer. Other volumes used by the same tasks also move. If the copy fails, the tasks"
                                + " continue to run on the original node. The old data is kept for "
                                + RetainedCopy.RETENTION
                                + ".");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        if (call.has(noCopy) && call.given(retained)) {
            throw new BeltException.InvalidInput(
                    RequestProblem.BAD_VALUE, "--no-copy and --retained cannot be used together");
        }
        ClusterClient manager = call.apis().manager().client();
        List<ClaimedVolume> all = ClaimedVolume.list(manager);
        ClaimedVolume volume = requireVolume(call, manager, all);
        NodeSummary node = NodeNames.require(call, manager, call.argument(1));
        List<ClaimedVolume> group =
                call.has(noCopy) || call.given(retained)
                        ? VolumeMove.ofSameTasks(all, volume)
                        : VolumeMove.together(all, volume);
        boolean there = volume.claim().nodeId().equals(node.id());
        if (!there || volume.claim().version() == 0) {
            VolumeMove.requireFit(manager, group, node);
        }
        if (call.given(retained)) {
            return revert(call, group, node);
        }
        if (call.has(noCopy)) {
            return claim(call, there ? unsettled(call, group, node) : group, node);
        }
        if (there) {
            call.out().nothingToDo();
            return Exit.DONE;
        }
        List<VolumeMove> moves =
                group.stream().map(each -> new VolumeMove(each, node.hostname())).toList();
        moves.forEach(VolumeMove::check);
        return Execution.of(call, moves, VolumeMove::planned)
                .showing(call.out()::announce)
                .guarded(() ->
                        VolumeMove.findLoss(group)
                                .ifPresent(loss -> call.risks().accept(loss, Risk.DATA_LOSS)))
                .asking("Move volume " + volume.name() + " to " + node.hostname() + "?")
                .run(() -> {
                    try (var _ = call.interrupts().during(call.again())) {
                        wiring(call).mover(() -> call.progress("volume move")).run(moves);
                    }
                    printMoved(call, group);
                });
    }

    /// Without a copy to make, the volume need not have a claim yet: the operator chooses which node's content gets it.
    private ClaimedVolume requireVolume(Call call, ClusterClient manager, List<ClaimedVolume> all) {
        String name = call.argument(0);
        if ((call.has(noCopy) || call.given(retained))
                && all.stream().noneMatch(each -> each.name().equals(name))) {
            ClaimedVolume volume =
                    ClaimedVolume.unclaimed(
                            manager, name, NodeNames.require(call, manager, call.argument(1)));
            if (call.given(retained)
                    || !volume.services().isEmpty()
                    || manager.volumes().reported().values().stream()
                            .anyMatch(report -> report.find(name).isPresent())) {
                return volume;
            }
        }
        return ClaimedVolume.require(all, name);
    }

    /// The volumes whose content on their claims' own node has yet to be accepted.
    private static List<ClaimedVolume> unsettled(
            Call call, List<ClaimedVolume> group, NodeSummary node) throws InterruptedException {
        ClusterClient manager = call.apis().manager().client();
        var unsettled = new ArrayList<ClaimedVolume>();
        for (ClaimedVolume volume : group) {
            ClaimSummary claim = volume.claim();
            if (claim.version() == 0
                    || (node.ready()
                            && (claim.identity() == null
                                    || ClaimMismatch.findNow(
                                                    claim,
                                                    manager,
                                                    call.apis()
                                                            .of(call.apis().requireMachine(node)))
                                            .isPresent()))) {
                unsettled.add(volume);
            }
        }
        return unsettled;
    }

    private static int claim(Call call, List<ClaimedVolume> volumes, NodeSummary node)
            throws InterruptedException {
        if (volumes.isEmpty()) {
            call.out().nothingToDo();
            return Exit.DONE;
        }
        ClaimSummary before = volumes.getFirst().claim();
        boolean there = before.nodeId().equals(node.id());
        Phrase change =
                there
                        ? Phrase.of(
                                "volume.adopt", "use the existing volume on {0}", node.hostname())
                        : Phrase.of(
                                "volume.reassign",
                                "{0} → {1}, without its data",
                                before.hostname(),
                                node.hostname());
        String risk =
                there
                        ? "the tasks that use volume "
                                + names(volumes)
                                + " will get the volume of that name on "
                                + node.hostname()
                                + ", even if it is empty or outdated"
                        : "the data of volume "
                                + names(volumes)
                                + " stays behind on "
                                + before.hostname()
                                + VolumeMove.findLoss(volumes).map(loss -> "; " + loss).orElse("");
        new TargetDataCheck(call.apis().recentManager(), node)
                .warnings(volumes)
                .forEach(call.out()::warn);
        return Execution.of(
                        call, volumes, each -> PlannedChange.update("volume", each.name(), change))
                .guarded(() -> call.risks().accept(risk, Risk.DATA_LOSS))
                .run(() -> {
                    try (var _ = call.interrupts().during(call.again())) {
                        wiring(call).mover().claim(volumes, node);
                    }
                    printMoved(call, volumes);
                });
    }

    private int revert(Call call, List<ClaimedVolume> group, NodeSummary node)
            throws InterruptedException {
        VolumeRevert revert =
                VolumeRevert.plan(
                        group, node, call.get(retained), wiring(call).retainedCopies().list());
        return Execution.of(
                        call,
                        revert.copies(),
                        each ->
                                PlannedChange.update(
                                        "volume",
                                        each.volume(),
                                        Phrase.of(
                                                "volume.restore-copy",
                                                "restore copy {0} on {1}, from {2}",
                                                each.id(),
                                                node.hostname(),
                                                each.metadata()
                                                        .created()
                                                        .truncatedTo(ChronoUnit.SECONDS))))
                .showing(call.out()::announce)
                .guarded(() ->
                        call.risks()
                                .accept(
                                        "the current data of volume "
                                                + names(revert.volumes())
                                                + " will be replaced, then deleted after "
                                                + RetainedCopy.RETENTION,
                                        Risk.DATA_LOSS))
                .run(() -> {
                    try (var _ = call.interrupts().during(call.again())) {
                        wiring(call).retainedCopies().revert(revert);
                    }
                    printMoved(call, revert.volumes());
                });
    }

    private static DataWiring wiring(Call call) {
        return new DataWiring(
                ClusterContext.of(call.invocation(), call.cluster()),
                call.interrupts()::handedOver);
    }

    private static String names(List<ClaimedVolume> volumes) {
        return Risks.named(volumes.stream().map(ClaimedVolume::name).toList());
    }

    private static void printMoved(Call call, List<ClaimedVolume> volumes) {
        volumes.forEach(
                each -> call.out().result(Result.of("volume", each.name(), "moved"), each.name()));
    }
}
