package belt.operations.membership.member;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.core.StopRequest;
import belt.operations.Progress;
import belt.operations.access.api.Apis;
import belt.operations.access.api.MachineNodes;
import belt.operations.workspace.cluster.OutcomeSummary;
import belt.operations.workspace.invocation.Reporter;
import belt.provider.Machine;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Takes machines' nodes out of a cluster that keeps running: managers are demoted before their machines are removed,
/// and the nodes are removed from the cluster's records afterwards.
public final class MemberRemoval {
    private static final int MAX_PARALLEL = 16;

    private final Apis apis;
    private final NodeChanges changes;
    private final Reporter out;
    private final StopRequest stop;
    private final Progress progress;
    private final List<NodeSummary> nodes;

    /// Read while the machines are still in the inventory.
    private final MachineNodes mapping;

    /// @param progress shows how far each machine is
    /// @param nodes those of the machines to remove
    public MemberRemoval(
            Apis apis,
            NodeChanges changes,
            Reporter out,
            StopRequest stop,
            Progress progress,
            List<NodeSummary> nodes) {
        this.apis = apis;
        this.changes = changes;
        this.out = out;
        this.stop = stop;
        this.progress = progress;
        this.nodes = nodes;
        this.mapping = apis.machineNodes(nodes);
    }

    /// Several working nodes are drained first, because together they may run all replicas of a service. A single one is not, so that a
    /// service that cannot move never prevents a removal.
    ///
    /// @return one outcome for each machine
    public List<Outcome<Machine>> run(
            List<String> machines, Departure departure, Departure.Deletion deletion)
            throws InterruptedException {
        List<NodeSummary> current =
                listAgain(
                        machines.stream()
                                .flatMap(name -> mapping.findOfMachine(name).stream())
                                .toList());
        List<NodeSummary> drained =
                current.stream().filter(NodeSummary::ready).count() > 1 ? current : List.of();
        Set<String> departing = drained.stream().map(NodeSummary::id).collect(Collectors.toSet());
        List<NodeSummary> others =
                nodes.stream().filter(node -> !departing.contains(node.id())).toList();
        demote(others);
        drained.forEach(node -> progress.state(mapping.nameOf(node), "leaving the cluster"));
        List<Outcome<Machine>> outcomes =
                departure.run(machines, drained, mapping::nameOf, deletion);

        forget(others, OutcomeSummary.values(outcomes));
        return outcomes;
    }

    /// A node that was down when the removal was planned may be running tasks again.
    private List<NodeSummary> listAgain(List<NodeSummary> planned) throws InterruptedException {
        if (planned.size() < 2) {
            return planned;
        }
        Map<String, NodeSummary> now =
                changes.list().stream().collect(Collectors.toMap(NodeSummary::id, node -> node));
        return planned.stream().flatMap(node -> Stream.ofNullable(now.get(node.id()))).toList();
    }

    private void demote(List<NodeSummary> others) throws InterruptedException {
        for (NodeSummary node : others) {
            if (node.manager()) {
                stop.check();
                progress.state(node.hostname(), "demoting");
                changes.setRole(node.id(), false);
            }
        }
    }

    /// Removes the nodes of removed machines, so that their tasks are rescheduled before the nodes count as down.
    private void forget(List<NodeSummary> others, Collection<Machine> removed)
            throws InterruptedException {
        Set<String> gone = removed.stream().map(Machine::name).collect(Collectors.toSet());
        List<NodeSummary> left =
                others.stream().filter(node -> gone.contains(mapping.nameOf(node))).toList();
        if (left.isEmpty()) {
            return;
        }
        try {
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
        out.warn(
                name
                        + " is still in the cluster's records ("
                        + problem.getMessage()
                        + "): belt node rm --force "
                        + name);
    }
}
