package belt.operations.up;

import belt.client.ClusterClient;
import belt.client.PublishedPort;
import belt.client.ServiceDocument;
import belt.operations.Progress;
import belt.operations.access.api.Apis;
import belt.operations.applications.service.ResourceKind;
import belt.operations.machines.machine.OutcomeSummary;
import belt.operations.membership.join.ClusterPool;
import belt.operations.membership.join.Joiner;
import belt.operations.membership.join.NodeChanges;
import belt.operations.up.clusterfile.AppliedNode;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.cluster.PoolRequest;
import belt.provider.Machine;
import java.util.List;
import java.util.Map;

/// What a plan changes in the cluster itself: its members and services. Each change may be repeated, and goes to any
/// manager that answers.
public final class ClusterChanges {
    private final ClusterContext clusterContext;
    private final Apis apis;
    private final Progress progress;

    public ClusterChanges(ClusterContext clusterContext, Apis apis, Progress progress) {
        this.clusterContext = clusterContext;
        this.apis = apis;
        this.progress = progress;
    }

    NodeChanges nodes() {
        return new NodeChanges(clusterContext, apis);
    }

    ClusterClient manager() throws InterruptedException {
        return apis.manager().client();
    }

    /// Repeats the plan's checks of sites and pool, with what own servers have said since they became nodes.
    void checkServers(ClusterFile file, List<Machine> servers, List<UpStep> steps)
            throws InterruptedException {
        CurrentState now = StateReader.currentState(file, false, clusterContext, apis, false);
        FileSites.check(
                file,
                now,
                now.nodes().isEmpty() ? List.of() : apis.manager().client().nodes().list(),
                clusterContext);
        if (now.nodes().isEmpty()) {
            PoolCheck.checkNew(file, steps, clusterContext, ClusterPool.asked(apis, servers));
        }
    }

    /// Creates a cluster on a machine; harmless if it leads one already.
    void init(Machine first, PoolRequest pool) throws InterruptedException {
        Joiner.init(clusterContext, first, pool, _ -> PoolCheck.REMEDY);
        markRole(first.name(), true);
    }

    void join(List<Machine> machines, boolean asManagers) throws InterruptedException {
        machines.forEach(machine -> progress.state(machine.name(), "joining"));
        Machine manager = apis.manager().machine();
        OutcomeSummary.require(
                Joiner.join(clusterContext, manager, machines, asManagers, progress),
                "did not join");
        if (asManagers) {
            for (Machine machine : machines) {
                markRole(machine.name(), true);
            }
        }
    }

    void setRole(String name, String id, boolean asManager) throws InterruptedException {
        nodes().setRole(id, asManager);
        markRole(name, asManager);
    }

    /// Records that the file set the role.
    private void markRole(String name, boolean asManager) throws InterruptedException {
        nodes().changeLabels(
                        name, live -> AppliedNode.of(live).withRole(asManager).writtenTo(live));
    }

    void setLabels(String name, Map<String, String> labels) throws InterruptedException {
        nodes().changeLabels(name, live -> AppliedNode.merge(live, labels));
    }

    void createService(ClusterFile.Service wanted) throws InterruptedException {
        ClusterClient manager = manager();
        if (manager.services().find(wanted.name()).isEmpty()) {
            manager.services()
                    .create(ResourceKind.withFileIds(manager, ServiceMarks.marked(wanted).json()));
        }
    }

    void updateService(String id, ClusterFile.Service wanted) throws InterruptedException {
        ClusterClient manager = manager();
        manager.services()
                .change(
                        id,
                        spec ->
                                ResourceKind.withFileIds(
                                        manager,
                                        ServiceMarks.merged(new ServiceDocument(spec), wanted)
                                                .spec()
                                                .json()));
    }

    /// @param ports as {@link PublishedPort#key} writes them
    void releasePorts(String id, List<String> ports) throws InterruptedException {
        manager().services().change(id, spec -> PortOwners.without(spec, ports));
    }

    void removeService(String id) throws InterruptedException {
        manager().services().remove(id);
    }
}
