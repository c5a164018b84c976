package belt.operations.membership.member;

import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.Outcome;
import belt.model.NodeState;
import belt.model.Role;
import belt.model.drain.Drain;
import belt.operations.access.api.DnsWithdrawer;
import belt.provider.Machine;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/// Removes many machines from a running cluster. While the leader drains their nodes, it removes each node that is empty, and deletes the
/// machines in batches. An instance is used once, by one thread.
public final class Departure {
    /// Each deletion rewrites the inventory and may list the provider's machines, so their number does not grow with the cluster.
    private static final int DELETIONS = 8;

    /// Deletes a batch of machines.
    @FunctionalInterface
    public interface Deletion {
        List<Outcome<Machine>> run(List<String> names) throws InterruptedException;
    }

    private final Drainer drainer;
    private final DnsWithdrawer dns;
    private final NodeChanges changes;

    /// The nodes that are being drained, by ID.
    private final Map<String, NodeSummary> remaining = new LinkedHashMap<>();

    /// The names of the machines that have no node any more.
    private final Set<String> deletable = new LinkedHashSet<>();

    private final List<Outcome<Machine>> outcomes = new ArrayList<>();

    public Departure(Drainer drainer, DnsWithdrawer dns, NodeChanges changes) {
        this.drainer = drainer;
        this.dns = dns;
        this.changes = changes;
    }

    /// Nodes that are down need no drain, so they can also be removed by managers that have yet to be upgraded.
    ///
    /// @param nodes the nodes of the machines, listed just now: one that is down is removed without a drain
    /// @return one outcome for each machine
    public List<Outcome<Machine>> run(
            List<String> machines,
            List<NodeSummary> nodes,
            Function<NodeSummary, String> machineOf,
            Deletion deletion)
            throws InterruptedException {
        List<NodeSummary> working = nodes.stream().filter(Departure::needsDrain).toList();
        working.forEach(node -> remaining.put(node.id(), node));
        deletable.addAll(machines);
        working.stream().map(machineOf).forEach(deletable::remove);
        Drainer.Started drain =
                working.isEmpty() ? null : drainer.start(Drain.Purpose.REMOVAL, working, List.of());
        try {
            // Demoting a live manager before a dead or stalled one could cost the quorum.
            demote(nodes.stream().filter(node -> !node.votes()).toList());
            List<NodeSummary> idle = nodes.stream().filter(node -> !needsDrain(node)).toList();
            demote(idle.stream().filter(NodeSummary::votes).toList());
            changes.removeAll(idle);
            while (drain != null && !remaining.isEmpty()) {
                if (deletable.size() * DELETIONS >= machines.size()) {
                    delete(deletion);
                }
                removeNext(drain, machineOf);
            }
        } catch (BeltException | InterruptedException e) {
            if (drain != null) {
                drain.cancel();
            }
            throw e;
        }
        delete(deletion);
        return outcomes;
    }

    private static boolean needsDrain(NodeSummary node) {
        return node.state() != NodeState.DOWN && !node.waits();
    }

    /// Waits until the leader is done with some of the remaining nodes.
    private void removeNext(Drainer.Started started, Function<NodeSummary, String> machineOf)
            throws InterruptedException {
        Drain drain = started.await(each -> each.members().stream().anyMatch(this::isDue));
        var empty = new ArrayList<NodeSummary>();
        for (Drain.Member member : drain.members().stream().filter(this::isDue).toList()) {
            NodeSummary node = Objects.requireNonNull(remaining.remove(member.node().value()));
            if (member.stage() == Drain.Stage.EMPTY) {
                empty.add(node);
            } else {
                outcomes.add(
                        new Outcome.Failed<>(
                                machineOf.apply(node),
                                Drainer.problem(drain.failures().get(member.failure()))));
            }
        }
        demote(empty.stream().filter(NodeSummary::votes).toList());
        if (started.managesDns()) {
            // The first withdrawal may have expired while other nodes were drained.
            dns.withdraw(empty);
        }
        changes.removeAll(empty);
        empty.forEach(node -> deletable.add(machineOf.apply(node)));
    }

    private boolean isDue(Drain.Member member) {
        return remaining.containsKey(member.node().value())
                && (member.stage() == Drain.Stage.EMPTY || member.stage() == Drain.Stage.FAILED);
    }

    private void demote(List<NodeSummary> nodes) throws InterruptedException {
        for (NodeSummary node : nodes) {
            if (node.manager() || node.role() == Role.MANAGER) {
                changes.setRole(node.id(), false);
            }
        }
    }

    private void delete(Deletion deletion) throws InterruptedException {
        if (!deletable.isEmpty()) {
            outcomes.addAll(deletion.run(List.copyOf(deletable)));
            deletable.clear();
        }
    }
}
