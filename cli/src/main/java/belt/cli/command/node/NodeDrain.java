package belt.cli.command.node;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Opt;
import belt.cli.command.RelocationGuard;
import belt.cli.command.Spec;
import belt.cli.output.Result;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.NameRanges;
import belt.model.Availability;
import belt.model.drain.Drain;
import belt.model.preview.Preview;
import belt.operations.Progress;
import belt.operations.access.api.Apis;
import belt.operations.applications.ApplicationsWiring;
import belt.operations.applications.relocation.ClaimReassigner;
import belt.operations.applications.relocation.Forecast;
import belt.operations.applications.service.ServiceProblem;
import belt.operations.data.DataWiring;
import belt.operations.data.volume.VolumeMove;
import belt.operations.membership.MembershipWiring;
import belt.operations.membership.member.Drainer;
import belt.operations.membership.tracking.OperationRecorder;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// `belt node drain`.
final class NodeDrain implements Command {
    private final Opt<Boolean> moveVolumes =
            Opt.flag("--move-volumes").help("move the nodes' claimed volumes to other nodes first");

    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.NODES,
                        "node drain",
                        "Move tasks off nodes and wait until they are running elsewhere")
                .arguments("NODE…")
                .options(moveVolumes)
                .example("belt node drain node2", "drain a node before shutting it down")
                .example(
                        "belt node update --availability active node2",
                        "allow the node to run tasks again")
                .note(
                        "The drain is rejected if a task cannot run on any other node. Leaving a volume behind"
                                + " requires --accept-risk data-loss. The leader drains as many nodes at a time as their services can spare,"
                                + " and continues if this command is killed. If a moved task fails or you press Ctrl-C, it"
                                + " restores the nodes' previous availability. To drain without waiting or prompting, use"
                                + " belt node update --availability drain.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        ClusterContext clusterContext = ClusterContext.of(call.invocation(), call.cluster());
        Apis apis = call.apis();
        List<NodeSummary> nodes = NodeNames.require(call, apis.manager(), call.arguments());
        var guard =
                new RelocationGuard(
                        call,
                        Forecast.of(apis.manager().client())
                                .movingVolumes(call.has(moveVolumes))
                                .reassigningClaims()
                                .drain(nodes)
                                .result());
        List<VolumeMove> moves =
                call.has(moveVolumes) ? VolumeMove.off(apis.manager().client(), nodes) : List.of();
        moves.forEach(VolumeMove::check);
        return Execution.of(
                        call,
                        Stream.concat(
                                        moves.stream().map(VolumeMove::planned),
                                        nodes.stream().map(NodeDrain::planned))
                                .toList())
                .guarded(guard::confirmMove)
                .run(() -> {
                    List<String> names = nodes.stream().map(NodeSummary::hostname).toList();
                    call.out()
                            .say(
                                    "waiting for the tasks on "
                                            + NameRanges.abbreviate(names)
                                            + " to start on other nodes");
                    try (var _ = call.interrupts().during(again(call))) {
                        drain(
                                call,
                                clusterContext,
                                nodes,
                                moves,
                                guard.relocation().reassignments());
                    } catch (BeltException.Refused e) {
                        if (e.code() != ServiceProblem.NO_ROOM) {
                            throw e;
                        }
                        throw e.withDetail(
                                "the nodes' previous availability was restored; tasks that already moved are not moved"
                                        + " back. To drain anyway: belt node update --availability drain "
                                        + String.join(" ", names));
                    }
                    names.forEach(
                            name -> call.out().result(Result.of("node", name, "drained"), name));
                });
    }

    private String again(Call call) {
        return call.has(moveVolumes) ? call.again("--move-volumes") : call.again();
    }

    private void drain(
            Call call,
            ClusterContext context,
            List<NodeSummary> nodes,
            List<VolumeMove> moves,
            List<Preview.Reassignment> reassignments)
            throws InterruptedException {
        var membership = new MembershipWiring(context);
        ClaimReassigner claims = new ApplicationsWiring(context).claimReassigner();
        var started = new ArrayList<Drainer.Started>();
        OperationRecorder.Work start =
                _ -> {
                    new DataWiring(context).mover(() -> call.progress("node drain")).run(moves);
                    started.add(
                            membership
                                    .drainer()
                                    .start(
                                            Drain.Purpose.DRAIN,
                                            nodes,
                                            claims.forDrain(reassignments)));
                };
        OperationRecorder recorder =
                membership.operationRecorder(again(call), call.interrupts()::cancelled);
        if (moves.isEmpty()) {
            start.run(Progress.NONE);
            recorder.nothingLeft();
        } else { // this command copies the data, so another one has to continue if it ends
            recorder.run(Progress.NONE, start);
        }
        started.getFirst().awaitEmpty();
        claims.awaitAfterDrain(reassignments);
    }

    private static PlannedChange planned(NodeSummary node) {
        return node.availability() == Availability.DRAIN
                ? PlannedChange.keep("node", node.hostname(), "is drained")
                : PlannedChange.update(
                                "node",
                                node.hostname(),
                                Phrase.of(
                                        "node.drain",
                                        "availability {0} → drain",
                                        node.availabilityText()))
                        .binding(node.id());
    }
}
