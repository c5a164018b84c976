package belt.control.dispatcher;

import belt.api.SessionMessage;
import belt.model.Membership;
import belt.model.Node;
import belt.model.NodeBuild;
import belt.model.NodeCondition;
import belt.model.NodeDescription;
import belt.model.NodeId;
import belt.model.NodeState;
import belt.model.NodeStatus;
import belt.model.Task;
import belt.model.TaskState;
import belt.store.Action;
import belt.store.Proposer;
import belt.store.SoftChange;
import belt.store.Store;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Decides which nodes are READY and which are DOWN (swarm-semantics §4.3). READY is soft state, DOWN is replicated. A
/// closed stream alone is not DOWN: a node that only restarts its beltd keeps its tasks.
final class NodeLiveness {
    private static final Logger LOG = LoggerFactory.getLogger(NodeLiveness.class);
    private static final long CHECK_EVERY_NANOS = Duration.ofMillis(500).toNanos();

    /// A check that comes later than this shows that this manager was stopped or overloaded.
    private static final long LATE_NANOS = Duration.ofSeconds(2).toNanos();

    /// After a late check, messages and handshakes may be queued here. For this long, nodes get {@link #OVERLOAD_FACTOR}
    /// times the usual grace period.
    static final Duration OVERLOAD = Duration.ofMinutes(1);

    static final int OVERLOAD_FACTOR = 4;

    /// If at most this many nodes are overdue while the majority is heard, the leader's load does not explain their silence.
    private static final int FEW = 2;

    /// The most that the leader's load adds to the grace period of those few nodes.
    private static final Duration LOAD_MARGIN = Duration.ofSeconds(10);

    /// Each overdue node beyond this number extends the grace period: congestion is then more likely than failure, and replacing their
    /// tasks would add to it.
    private static final int MANY = 100;

    private static final Duration PER_OVERDUE_NODE = Duration.ofMillis(20);

    /// The extension is this many times as long for nodes that have to reconnect.
    private static final int RECONNECT_FACTOR = 5;

    /// Heartbeat periods for the first greeting of a node that has joined.
    static final int STARTING_BEATS = 36;

    /// How long a node that announced its shutdown may be down before it counts as lost. A new leader starts this period again.
    static final Duration REBOOT = Duration.ofMinutes(5);

    private final Store store;
    private final Proposer proposer;
    private final DispatcherSettings settings;
    private final RestartGrace restarts = new RestartGrace();
    private final LateHeartbeats delays = new LateHeartbeats();
    private final Map<NodeId, Long> lastSeen = new HashMap<>();
    private final Map<NodeId, Long> downSince = new HashMap<>();

    /// Nodes whose DOWN was proposed or is in the log. Proposals that fail remove theirs from another thread.
    private final Set<NodeId> proposedDown = ConcurrentHashMap.newKeySet();

    /// Descriptions on their way into the log.
    private final Map<NodeId, Action.DescribeNode> describing = new ConcurrentHashMap<>();

    /// Nodes that were not heard since this manager became leader, or was stopped for long.
    private final Set<NodeId> awaited = new HashSet<>();

    /// Nodes of the previous leader that have not greeted this one.
    private final Set<NodeId> inherited = new HashSet<>();

    /// Nodes that have joined under this leader and not greeted yet. They have no tasks, and much to start.
    private final Set<NodeId> starting = new HashSet<>();

    /// Nodes that are READY at the next {@link #flush}.
    private final List<SoftChange.NodeSeen> arrived = new ArrayList<>();

    private UnaryOperator<Duration> stretch = UnaryOperator.identity();
    private Predicate<NodeId> unreachable = _ -> false;
    private volatile Set<NodeId> suspected = Set.of();
    private long leaderSince;
    private int expectedCrowd;
    private long lastArrival;
    private long lastCheck;
    private long overloadedUntil;

    /// The longest period that a node may still use, and when it was last specified.
    private Duration longestPeriod = Duration.ZERO;

    private long longestSpecified;

    NodeLiveness(Store store, Proposer proposer, DispatcherSettings settings) {
        this.store = store;
        this.proposer = proposer;
        this.settings = settings;
    }

    static String removedText(NodeId id) {
        return "Permission denied: node " + id + " was removed from swarm";
    }

    /// @param slowness lengthens a time by as much as the managers are slow
    void follow(UnaryOperator<Duration> slowness) {
        stretch = slowness;
    }

    void watchManagers(Predicate<NodeId> unreachableInRaft) {
        unreachable = unreachableInRaft;
    }

    /// The number of nodes that were neither heard nor down at the last check; zero in a small cluster.
    int expectedCrowd() {
        return expectedCrowd;
    }

    /// The nodes that had missed their heartbeats at the last check, before any extension of the grace period. Empty if they are the
    /// majority, which points to a problem of this manager. Any thread may call this.
    Set<NodeId> suspected() {
        return suspected;
    }

    void begin(long nowNanos, Duration period) {
        leaderSince = nowNanos;
        lastArrival = nowNanos;
        lastCheck = nowNanos;
        overloadedUntil = nowNanos;
        store.read(view -> {
            for (Node node : view.nodes()) {
                if (node.status().state() == NodeState.DOWN) {
                    downSince.put(node.id(), nowNanos);
                } else {
                    awaited.add(node.id());
                    inherited.add(node.id());
                    // twice the time: the node must first notice that the leader has changed
                    lastSeen.put(
                            node.id(),
                            nowNanos + period.multipliedBy(settings.graceBeats()).toNanos());
                }
            }
            return true;
        });
    }

    /// Handles the first message of a session. The node is READY once its changes are in the log; if they cannot be
    /// written, the stream is closed and the node reconnects.
    void connected(Node node, SessionMessage.Hello hello, NodeLink link, long nowNanos) {
        if (awaited.contains(node.id())) {
            lastArrival = nowNanos;
        }
        // it stays awaited until its next message: it may have given this stream up already
        lastSeen.put(node.id(), nowNanos);
        starting.remove(node.id());
        inherited.remove(node.id());
        var actions = new ArrayList<Action>();
        boolean proposed = proposedDown.remove(node.id());
        boolean returns = proposed || node.status().state() == NodeState.DOWN;
        if (returns) {
            actions.add(new Action.SetNodeDown(node.id(), false, ""));
            downSince.remove(node.id());
        }
        var known =
                describing.getOrDefault(
                        node.id(),
                        new Action.DescribeNode(
                                node.id(), node.description(), node.status().address()));
        var described =
                new Action.DescribeNode(
                        node.id(),
                        hello.description().completedFrom(known.description()),
                        hello.address());
        if (!described.equals(known)) {
            actions.add(described);
            describing.put(node.id(), described);
        }
        var ready =
                new SoftChange.NodeSeen(
                        node.id(), new NodeStatus(NodeState.READY, "", hello.address()));
        if (actions.isEmpty()) {
            arrived.add(ready);
        } else {
            proposer.proposeBatched(actions)
                    .whenComplete((_, failure) -> {
                        describing.remove(node.id(), described);
                        if (failure == null) {
                            store.soft(List.of(ready));
                            if (returns) {
                                LOG.info(
                                        "node {} ({}) is ready again",
                                        node.id(),
                                        hello.description().hostname());
                            }
                        } else {
                            LOG.info(
                                    "closing session of node {}, it must reconnect: {}",
                                    node.id(),
                                    failure.toString());
                            link.close();
                        }
                    });
        }
    }

    /// Stores a node's conditions. A node whose report cannot be written repeats it in its next greeting.
    void reported(NodeLink link, List<NodeCondition> conditions) {
        changeConditions(link.nodeId(), _ -> conditions, link::close);
    }

    /// The same for its build.
    void reported(NodeLink link, NodeBuild build) {
        changeDescription(link.nodeId(), known -> known.withBuild(build), link::close);
    }

    /// @param failed runs if the change could not be written
    void changeConditions(NodeId id, UnaryOperator<List<NodeCondition>> change, Runnable failed) {
        changeDescription(
                id, known -> known.withConditions(change.apply(known.conditions())), failed);
    }

    private void changeDescription(
            NodeId id, UnaryOperator<NodeDescription> change, Runnable failed) {
        Optional.ofNullable(describing.get(id))
                .or(() ->
                        store.read(view -> view.node(id))
                                .map(node ->
                                        new Action.DescribeNode(
                                                id, node.description(), node.status().address())))
                .ifPresent(known -> {
                    var described =
                            new Action.DescribeNode(
                                    id, change.apply(known.description()), known.address());
                    if (described.equals(known)) {
                        return;
                    }
                    describing.put(id, described);
                    proposer.proposeBatched(List.of(described))
                            .whenComplete((_, failure) -> {
                                describing.remove(id, described);
                                if (failure != null) {
                                    failed.run();
                                }
                            });
                });
    }

    /// Publishes the nodes that have connected as one change: each change wakes every control loop.
    void flush() {
        if (!arrived.isEmpty()) {
            store.soft(arrived);
            arrived.clear();
        }
    }

    void seen(NodeId id, long nowNanos) {
        awaited.remove(id);
        restarts.heard(id);
        Long before = lastSeen.put(id, nowNanos);
        if (before != null) {
            delays.arrived(id, nowNanos - before - longestPeriod.toNanos(), nowNanos);
        }
    }

    /// Ends the restart grace of a node that has a session when its announcement is withdrawn.
    void restarted(NodeId id) {
        restarts.forget(id);
    }

    void forget(NodeId id) {
        lastSeen.remove(id);
        restarts.forget(id);
        delays.forget(id);
        starting.remove(id);
        inherited.remove(id);
        awaited.remove(id);
        downSince.remove(id);
        proposedDown.remove(id);
    }

    /// Replaces the status message of a node that is down.
    void explainDown(NodeId id, String reason) {
        store.read(view -> view.node(id))
                .map(Node::status)
                .filter(status ->
                        status.state() == NodeState.DOWN && !status.message().equals(reason))
                .ifPresent(_ -> down(id, reason, downSince.getOrDefault(id, System.nanoTime())));
    }

    void leave(NodeId id) {
        flush();
        down(id, "node left the swarm", System.nanoTime());
    }

    /// Checks the heartbeats. Nodes that are new in the store are monitored from the first check on. Time in which this
    /// manager itself was stopped does not count: it could hear nobody.
    ///
    /// @return nodes that are down from now on, until they greet again: their streams have to be closed
    List<NodeId> check(long nowNanos, Duration specified) {
        Duration period = inForce(nowNanos, specified);
        if (nowNanos - lastCheck < CHECK_EVERY_NANOS) {
            return List.of();
        }
        long pause = nowNanos - lastCheck;
        if (pause > LATE_NANOS) {
            LOG.warn("heartbeats were not checked for {} ms", Duration.ofNanos(pause).toMillis());
            lastSeen.replaceAll((_, seen) -> seen + pause);
            lastArrival += pause;
            overloadedUntil = nowNanos + OVERLOAD.toNanos();
        }
        // with a short period the usual time between two checks is no such pause
        if (pause > Math.max(period.toNanos(), LATE_NANOS)) {
            // nodes may have given their sessions up, and come back as to a new leader
            awaited.addAll(lastSeen.keySet());
            lastArrival = nowNanos;
        }
        lastCheck = nowNanos;
        List<Node> silent = findSilent(period.toNanos(), nowNanos);
        for (Node node : silent) {
            String why =
                    node.status().state() == NodeState.UNKNOWN
                            ? "heartbeat failure for node in \"unknown\" state"
                            : "heartbeat failure";
            LOG.warn(
                    "node {} ({}) is down: no heartbeat for {}",
                    node.id(),
                    node.description().hostname(),
                    Duration.ofNanos(
                                    inherited.contains(node.id())
                                            ? nowNanos - leaderSince
                                            : silence(node.id(), nowNanos))
                            .truncatedTo(ChronoUnit.SECONDS));
            down(node.id(), why, nowNanos);
        }
        expireShutdowns(nowNanos);
        orphan(nowNanos);
        return silent.stream().map(Node::id).toList();
    }

    private List<Node> findSilent(long period, long nowNanos) {
        List<Node> monitored =
                store.read(view ->
                        view.nodes().stream()
                                .filter(node -> node.status().state() != NodeState.DOWN)
                                .filter(node -> node.membership() == Membership.ACCEPTED)
                                .filter(node -> !proposedDown.contains(node.id()))
                                .toList());
        int overdue =
                (int)
                        monitored.stream()
                                .map(Node::id)
                                .filter(id ->
                                        silence(id, nowNanos) > 2 * period || awaited.contains(id))
                                .filter(id -> !starting.contains(id))
                                .count();
        long crowdTime = StandbyOrders.crowdTime(monitored.size()).toNanos();
        expectedCrowd = crowdTime > 0 ? overdue : 0;

        long plain = period * settings.graceBeats();
        Set<NodeId> missing =
                monitored.stream()
                        .map(Node::id)
                        .filter(id -> silence(id, nowNanos) > plain)
                        .collect(Collectors.toUnmodifiableSet());
        suspected = 2 * missing.size() > monitored.size() ? Set.of() : missing;
        boolean isolated = crowdTime == 0 && overdue <= FEW && 2 * overdue < monitored.size();
        long limit =
                Math.min(
                        plain * OVERLOAD_FACTOR,
                        isolated ? plain + LOAD_MARGIN.toNanos() : Long.MAX_VALUE);
        long grace = nowNanos - overloadedUntil < 0 ? limit : plain;
        long congestion = Math.max(0, overdue - MANY) * PER_OVERDUE_NODE.toNanos();
        // thousands of handshakes take longer than the grace period: the others may be in the queue
        boolean arriving =
                nowNanos - lastArrival < grace + crowdTime + congestion * RECONNECT_FACTOR;

        var silent = new ArrayList<Node>();
        for (Node node : monitored) {
            boolean expired =
                    silence(node.id(), nowNanos)
                            > allowed(node, grace, limit, nowNanos) + congestion;
            if ((expired && !(arriving && awaited.contains(node.id())))
                    || isLostManager(node, plain + LOAD_MARGIN.toNanos() / 2, nowNanos)) {
                silent.add(node);
            }
        }
        return silent;
    }

    /// A manager that is also missing from the Raft group, such as a dead previous leader, is not waiting in any queue.
    private boolean isLostManager(Node node, long grace, long nowNanos) {
        return node.manager() != null
                && inherited.contains(node.id())
                && nowNanos - leaderSince > restarts.nanos(node, grace, nowNanos)
                && unreachable.test(node.id());
    }

    private long silence(NodeId id, long nowNanos) {
        Long seen = lastSeen.get(id);
        if (seen == null) {
            lastSeen.put(id, nowNanos);
            starting.add(id);
            return 0;
        }
        return nowNanos - seen;
    }

    /// How long a node may be silent, in nanoseconds.
    ///
    /// @param limit the longest time that the leader's own slowness can justify
    private long allowed(Node node, long grace, long limit, long nowNanos) {
        long most = longestPeriod.toNanos() * settings.graceBeats() * OVERLOAD_FACTOR;
        // a slow leader needs long for handshakes, most of all while every node comes over to it
        long stretched = stretch.apply(Duration.ofNanos(grace)).toNanos();
        long usual = awaited.contains(node.id()) ? stretched : Math.max(grace, stretched / 2);
        long own =
                starting.contains(node.id()) && node.status().state() != NodeState.READY
                        ? longestPeriod.toNanos() * STARTING_BEATS
                        : Math.min(
                                most,
                                Math.min(limit, usual) + delays.extraNanos(node.id(), nowNanos));
        return restarts.nanos(node, own, nowNanos);
    }

    /// Nodes hear of a shorter period only with the answer to their next heartbeat.
    private Duration inForce(long nowNanos, Duration specified) {
        long known = longestSpecified + longestPeriod.multipliedBy(settings.graceBeats()).toNanos();
        if (specified.compareTo(longestPeriod) >= 0 || nowNanos - known > 0) {
            longestPeriod = specified;
            longestSpecified = nowNanos;
        }
        return longestPeriod;
    }

    private void down(NodeId id, String why, long nowNanos) {
        LOG.info("marking node {} down: {}", id, why);
        proposedDown.add(id);
        downSince.put(id, nowNanos);
        proposer.proposeBatched(List.of(new Action.SetNodeDown(id, true, why)))
                .exceptionally(failure -> {
                    LOG.info("marking node {} down failed, retrying: {}", id, failure.toString());
                    proposedDown.remove(id);
                    return null;
                });
    }

    private void expireShutdowns(long nowNanos) {
        downSince.forEach((id, since) -> {
            if (nowNanos - since > REBOOT.toNanos() && !describing.containsKey(id)) {
                store.read(view -> view.node(id))
                        .filter(node -> node.description().shuttingDown())
                        .ifPresent(this::expireShutdown);
            }
        });
    }

    /// A failed proposal is repeated at the next check.
    private void expireShutdown(Node node) {
        LOG.warn(
                "node {} ({}) has not returned within {} of its shutdown",
                node.id(),
                node.description().hostname(),
                REBOOT);
        var lost =
                new Action.DescribeNode(
                        node.id(),
                        node.description().withShuttingDown(false),
                        node.status().address());
        describing.put(node.id(), lost);
        proposer.proposeBatched(List.of(lost))
                .whenComplete((_, _) -> describing.remove(node.id(), lost));
    }

    private void orphan(long nowNanos) {
        for (var each : Map.copyOf(downSince).entrySet()) {
            if (nowNanos - each.getValue() > settings.orphanAfter().toNanos()) {
                downSince.put(each.getKey(), nowNanos);
                List<Action.TaskReport> reports =
                        store.read(view ->
                                view.tasksOn(each.getKey()).stream()
                                        .filter(task ->
                                                !task.state().terminal() && task.number() != 0)
                                        .map(NodeLiveness::orphaned)
                                        .toList());
                if (!reports.isEmpty()) {
                    proposer.propose(List.of(new Action.ReportTasks(reports)));
                }
            }
        }
    }

    private static Action.TaskReport orphaned(Task task) {
        return new Action.TaskReport(
                task.number(),
                TaskState.ORPHANED,
                Instant.now(),
                "",
                "",
                task.status().container(),
                List.of());
    }
}
