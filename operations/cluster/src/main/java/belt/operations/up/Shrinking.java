package belt.operations.up;

import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.Outcome;
import belt.model.Availability;
import belt.model.NodeSpec;
import belt.operations.Progress;
import belt.operations.access.api.DnsWithdrawer;
import belt.operations.membership.member.Departure;
import belt.operations.membership.member.NodeChanges;
import belt.operations.up.clusterfile.AppliedNode;
import belt.operations.workspace.cluster.OperateProblem;
import belt.provider.Machine;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/// Removes the nodes and machines that a cluster file no longer names. A node leaves the cluster before its machine is deleted, so the next
/// plan finds whatever an interrupted run has left.
record Shrinking(
        NodeChanges changes,
        Supplier<Departure> departures,
        DnsWithdrawer dns,
        Teardown teardown,
        SkippedWorkers skipped,
        Progress progress) {

    /// Stops scheduling on all departing nodes, so that no task moves twice.
    ///
    /// @return the nodes as they were before
    List<NodeSummary> pause(UpStep.RemoveMachines step) throws InterruptedException {
        if (step.nodes().isEmpty()) {
            return List.of();
        }
        Set<String> ids = step.namesById().keySet();
        List<NodeSummary> nodes =
                changes.list().stream().filter(node -> ids.contains(node.id())).toList();
        changes.changeAll(
                nodes.stream().filter(node -> !paused(node.spec()).equals(node.spec())).toList(),
                Shrinking::paused);
        return nodes;
    }

    /// Records the availability as the file's, so that `up` reverts it if the file names the machine again. A node that an operator had
    /// paused or drained does not become active that way.
    private static NodeSpec paused(NodeSpec spec) {
        AppliedNode applied = AppliedNode.of(spec.labels());
        return spec.availability() == Availability.ACTIVE
                        || (spec.availability() == Availability.PAUSE
                                && applied.hasSet(Availability.PAUSE))
                ? spec.withAvailability(Availability.PAUSE)
                        .withLabels(applied.asDeparting().writtenTo(spec.labels()))
                : spec;
    }

    void run(UpStep.RemoveMachines step) throws InterruptedException {
        dns.release(
                step.names(),
                false,
                loss -> {
                    throw new BeltException.OperationFailed(OperateProblem.STILL_IN_DNS, loss)
                            .withDetail("the machines were not removed")
                            .withRemedy(
                                    "belt rm --accept-risk data-loss,expose "
                                            + String.join(" ", step.names()));
                });
        progress.expect(step.names().size());
        List<NodeSummary> nodes = pause(step);
        Map<String, String> names = step.namesById();
        Function<NodeSummary, String> nameOf = node -> Objects.requireNonNull(names.get(node.id()));
        nodes.forEach(node -> progress.state(nameOf.apply(node), "leaving the cluster"));
        for (Outcome<Machine> outcome :
                departures.get().run(step.names(), nodes, nameOf, teardown::delete)) {

            if (outcome instanceof Outcome.Failed<Machine>(var name, var problem)) {
                progress.failed(name, "not removed");
                skipped.skip(name, problem);
            }
        }
    }
}
