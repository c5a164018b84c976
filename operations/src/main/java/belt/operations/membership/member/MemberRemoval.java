package belt.operations.membership.member;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.operations.Progress;
import belt.operations.access.AccessWiring;
import belt.operations.access.api.Apis;
import belt.operations.workspace.cluster.ClusterContext;
import belt.provider.Machine;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Takes machines' nodes out of a cluster that keeps running: managers are demoted before their machines are removed,
/// and the nodes are removed from the cluster's records afterwards.
///
/// @param clusterContext the cluster
/// @param progress shows how far each machine is
/// @param nodes those of the machines to remove
public record MemberRemoval(
        ClusterContext clusterContext, Progress progress, List<NodeSummary> nodes) {
    private static final int MAX_PARALLEL = 16;

    /// Demotes managers, before anything is removed.
    public void demote() throws InterruptedException {
        if (nodes.stream().noneMatch(NodeSummary::manager)) {
            return;
        }
        var changes = new NodeChanges(clusterContext, new AccessWiring(clusterContext).apis());
        for (NodeSummary node : nodes) {
            if (node.manager()) {
                clusterContext.interrupts().check();
                progress.state(node.hostname(), "demoting");
                changes.setRole(node.id(), false);
            }
        }
    }

    /// Removes the nodes of removed machines, so that their tasks are rescheduled before the nodes count as down.
    public void forget(Collection<Machine> removed) throws InterruptedException {
        Set<String> gone = removed.stream().map(Machine::name).collect(Collectors.toSet());
        List<NodeSummary> left =
                nodes.stream().filter(node -> gone.contains(node.hostname())).toList();
        if (left.isEmpty()) {
            return;
        }
        try {
            Apis apis = new AccessWiring(clusterContext).apis();
            ClusterClient manager = apis.manager().client();
            var jobs = new ArrayList<Fanout.Job<String>>();
            for (NodeSummary node : left) {
                jobs.add(
                        new Fanout.Job<>(
                                node.hostname(),
                                () -> {
                                    manager.nodes().remove(node.id(), true);
                                    return node.id();
                                }));
            }
            for (Outcome<String> outcome : new Fanout(MAX_PARALLEL).run(jobs)) {
                if (outcome instanceof Outcome.Failed<String>(var name, var problem)) {
                    warn(name, problem);
                }
            }
        } catch (BeltException e) { // the machines are gone anyway
            left.forEach(node -> warn(node.hostname(), e));
        }
    }

    private void warn(String name, BeltException problem) {
        clusterContext
                .out()
                .warn(
                        name
                                + " is still in the cluster's records ("
                                + problem.getMessage()
                                + "): belt node rm --force "
                                + name);
    }
}
