package belt.operations.up;

import belt.client.NodeSummary;
import belt.model.Availability;
import belt.operations.Progress;
import belt.operations.access.api.Apis;
import belt.operations.membership.join.ClusterInit;
import belt.operations.membership.join.Joiner;
import belt.operations.membership.member.ExpiredNodes;
import belt.operations.membership.member.NodeChanges;
import belt.operations.up.clusterfile.AppliedNode;
import belt.operations.workspace.cluster.PoolRequest;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Changes a cluster's members, their roles and their labels.
record MemberChanges(
        ClusterState cluster,
        Apis apis,
        ClusterInit clusterInit,
        Joiner joiner,
        SkippedWorkers skipped,
        ExpiredNodes expired,
        NodeChanges nodes,
        Progress progress) {
    /// Creates a cluster on a machine; harmless if it leads one already.
    void init(String name, PoolRequest pool, int expectedNodes) throws InterruptedException {
        Machine first = cluster.inventory().require(name);
        clusterInit.init(first, pool, expectedNodes, _ -> PoolCheck.REMEDY);
        markRole(name, true);
        cluster.activate(name);
        progress.note("initializing cluster " + cluster.name() + " on " + name);
    }

    void join(List<String> names, boolean asManagers) throws InterruptedException {
        List<Machine> machines = cluster.inventory().require(names);
        machines.forEach(machine -> progress.state(machine.name(), "joining"));
        Machine manager = apis.manager().machine();
        skipped.accept(joiner.join(manager, machines, asManagers, progress), "did not join");
        if (asManagers) {
            for (Machine machine : machines) {
                markRole(machine.name(), true);
            }
        }
    }

    void readmit(List<String> names) throws InterruptedException {
        expired.readmit(cluster.inventory().require(names));
    }

    void setRole(String name, String id, boolean asManager) throws InterruptedException {
        nodes.setRole(id, asManager);
        markRole(name, asManager);
    }

    /// Records that the file set the role.
    private void markRole(String name, boolean asManager) throws InterruptedException {
        nodes.changeSpec(
                name,
                spec ->
                        spec.withLabels(
                                AppliedNode.of(spec.labels())
                                        .withRole(asManager)
                                        .writtenTo(spec.labels())));
    }

    void markEngines(List<String> names, String options) throws InterruptedException {
        nodes.changeSpecs(names, spec -> spec.withEngineOptions(options));
    }

    void setAvailability(List<String> names, Availability availability, boolean declared)
            throws InterruptedException {
        Optional<Availability> applied = declared ? Optional.of(availability) : Optional.empty();
        // An upgrade may have drained a node since the plan was made.
        var known = apis.machineNodes(nodes.list());
        nodes.changeSpecs(
                names.stream()
                        .filter(name -> known.find(name).filter(NodeSummary::isInDrain).isEmpty())
                        .toList(),
                spec ->
                        AvailabilityPlanner.isDrainedByBelt(spec.settings(), spec.availability())
                                ? spec
                                : spec.withAvailability(availability)
                                        .withLabels(
                                                AppliedNode.of(spec.labels())
                                                        .withAvailability(applied)
                                                        .writtenTo(spec.labels())));
    }

    void setLabels(List<String> names, Map<String, String> labels) throws InterruptedException {
        nodes.changeSpecs(names, spec -> spec.withLabels(AppliedNode.merge(spec.labels(), labels)));
    }
}
