package belt.operations.membership.member;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.NameRanges;
import belt.model.Availability;
import belt.model.ContainerSpec;
import belt.model.NodeSpec;
import belt.model.Role;
import belt.operations.access.api.Apis;
import belt.operations.access.api.DnsWithdrawer;
import belt.operations.access.api.Polling;
import belt.operations.workspace.cluster.OperateProblem;
import belt.operations.workspace.invocation.Reporter;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/// Takes many nodes out of the cluster for good. It drains as many at a time as their services can spare, and removes each node when it is
/// empty. An instance is used once, by one thread.
public final class Departure {
    /// Bounds the size of each poll.
    private static final int MAX_DRAINING = 200;

    /// How long after their stop grace period the tasks of a node count as hanging. A replaced proxy keeps serving for half of this time.
    private static final Duration STOP_MARGIN = Duration.ofMinutes(1);

    /// Learns what becomes of each node.
    public interface Listener {
        void left(List<NodeSummary> nodes) throws InterruptedException;

        void stays(NodeSummary node, BeltException reason);
    }

    private final Apis apis;
    private final DnsWithdrawer dns;
    private final NodeChanges changes;
    private final Polling polling;
    private final Reporter out;
    private final DepartingTasks tasks;
    private final Duration stopMargin;

    /// The nodes that have neither left nor failed, by ID.
    private final Map<String, NodeSummary> remaining = new LinkedHashMap<>();

    /// When the tasks of each drained node should have stopped.
    private final Map<String, Deadline> draining = new LinkedHashMap<>();

    private record Round(
            List<NodeSummary> remove, List<NodeSummary> drain, Map<String, BeltException> blocked) {
        boolean isEmpty() {
            return remove.isEmpty() && drain.isEmpty() && blocked.isEmpty();
        }
    }

    /// @param timeout how long to wait while no node makes progress
    public Departure(
            Apis apis,
            DnsWithdrawer dns,
            NodeChanges changes,
            Polling polling,
            InstantSource clock,
            Reporter out,
            Duration timeout) {
        this.apis = apis;
        this.dns = dns;
        this.changes = changes;
        this.polling = polling;
        this.out = out;
        this.tasks = new DepartingTasks(clock, out);
        this.stopMargin = Collections.min(List.of(STOP_MARGIN, timeout.dividedBy(2)));
    }

    /// @param nodes nodes that get no new tasks
    /// @param drain the change that drains a node
    public void run(List<NodeSummary> nodes, UnaryOperator<NodeSpec> drain, Listener listener)
            throws InterruptedException {
        // Demoting a live manager before a dead one could cost the quorum.
        demote(nodes.stream().filter(node -> !node.reachable()).toList());
        boolean managesDns = dns.withdraw(nodes);
        // A node that is already drained may still be stopping tasks.
        nodes.stream()
                .sorted(
                        Comparator.comparing(
                                node -> node.ready() && node.availability() != Availability.DRAIN))
                .forEach(node -> remaining.put(node.id(), node));
        polling.require(
                "a manager responds",
                OperateProblem.NOT_READY,
                () -> {
                    tasks.read(
                            apis.recentManager(),
                            nodes.stream()
                                    .filter(NodeSummary::ready)
                                    .map(NodeSummary::id)
                                    .toList());
                    return true;
                });
        while (!remaining.isEmpty()) {
            Round round = awaitRound();
            round.blocked().forEach((id, reason) -> listener.stays(finish(id), reason));
            demote(round.drain().stream().filter(NodeSummary::reachable).toList());
            changes.changeAll(round.drain(), drain);
            for (NodeSummary node : round.drain()) {
                draining.put(node.id(), Deadline.in(stopGrace(node).plus(stopMargin)));
                tasks.evict(node.id());
            }
            if (managesDns) {
                // The first withdrawal may have expired while other nodes were drained.
                dns.withdraw(round.remove());
            }
            changes.removeAll(round.remove());
            round.remove().forEach(node -> finish(node.id()));
            listener.left(round.remove());
        }
    }

    private void demote(List<NodeSummary> nodes) throws InterruptedException {
        for (NodeSummary node : nodes) {
            if (node.manager() || node.role() == Role.MANAGER) {
                changes.setRole(node.id(), false);
            }
        }
    }

    private Duration stopGrace(NodeSummary node) {
        return tasks.on(node.id()).stream()
                .map(group ->
                        Objects.requireNonNullElse(
                                group.key().spec().container().stopGracePeriod(),
                                ContainerSpec.DEFAULT_STOP_GRACE_PERIOD))
                .max(Comparator.naturalOrder())
                .orElse(ContainerSpec.DEFAULT_STOP_GRACE_PERIOD);
    }

    private NodeSummary finish(String id) {
        draining.remove(id);
        return Objects.requireNonNull(remaining.remove(id));
    }

    private Round awaitRound() throws InterruptedException {
        var found = new ArrayList<Round>();
        tasks.noteProgress();
        if (polling.until(
                () -> {
                    Round round = decide(apis.recentManager());
                    return !round.isEmpty() && found.add(round);
                })) {
            return found.getFirst();
        }
        var late = new LinkedHashMap<String, BeltException>();
        remaining.keySet().forEach(id -> late.put(id, tasks.timeout(id)));
        return new Round(List.of(), List.of(), late);
    }

    private Round decide(ClusterClient client) {
        Set<String> stopping = tasks.observe(client, draining.keySet());
        var round = new Round(new ArrayList<>(), new ArrayList<>(), new LinkedHashMap<>());
        var hanging = new ArrayList<String>();
        var waiting = new ArrayList<NodeSummary>();
        remaining.forEach((id, node) -> {
            Deadline stopped = draining.get(id);
            Optional<BeltException> failure = tasks.findFailure(id);
            if (failure.isPresent()) {
                round.blocked().put(id, failure.get());
            } else if (stopped == null) {
                waiting.add(node);
            } else if (stopping.contains(id) ? stopped.passed() : tasks.areReplaced(id)) {
                round.remove().add(node);
                if (stopping.contains(id)) {
                    hanging.add(node.hostname());
                }
            }
        });
        if (!hanging.isEmpty()) {
            out.warn(
                    "the tasks on "
                            + NameRanges.summarize(hanging)
                            + " did not stop in time; removing the nodes anyway");
        }
        int room = MAX_DRAINING - draining.size() + round.remove().size();
        for (NodeSummary node : waiting) {
            if (round.drain().size() < room && tasks.reserve(node.id())) {
                round.drain().add(node);
            }
        }
        return round;
    }
}
