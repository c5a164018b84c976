package belt.operations.access.api;

import belt.client.ClientProblem;
import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.model.NodeState;
import belt.model.NodeVolumes;
import belt.operations.workspace.invocation.Reporter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import java.util.stream.Gatherers;

/// The volumes and containers that nodes have now, for decisions in which silence must not count as an empty disk.
///
/// @param answers by node id
/// @param down the nodes that did not answer because they are down
public record VolumeSurvey(Map<String, NodeVolumes> answers, List<NodeSummary> down) {
    private static final int BATCH_SIZE = 100;
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(250);
    private static final Duration NOTICE_DELAY = Duration.ofSeconds(2);

    private static final Duration BETWEEN_NOTICES = Duration.ofSeconds(45);

    /// Time for a node to reconnect after an election, before its last report may stand in for its answer.
    private static final Duration GRACE = Duration.ofSeconds(15);

    /// Asks until each node has answered, is down or has been removed. The leader omits a node that is reconnecting or slow. Of more than
    /// one batch of nodes, those that last reported an empty disk are not asked.
    ///
    /// @param purpose completes the sentence "cannot …"
    /// @throws BeltException.Unreachable if a node stays silent until the command's timeout, without being declared down
    /// @throws BeltException.Refused if an outdated node is silent, because it may never answer
    public static VolumeSurvey of(
            ClusterClient manager, List<NodeSummary> nodes, String purpose, Reporter out)
            throws InterruptedException {
        return of(manager, nodes, purpose, _ -> false, out);
    }

    /// @param harmless whether a slow node with this last report need not be waited for
    public static VolumeSurvey of(
            ClusterClient manager,
            List<NodeSummary> nodes,
            String purpose,
            Predicate<NodeVolumes> harmless,
            Reporter out)
            throws InterruptedException {
        Map<String, NodeVolumes> reports =
                nodes.size() <= BATCH_SIZE ? Map.of() : manager.volumes().reported();
        List<NodeSummary> pending =
                nodes.stream()
                        .filter(node -> !NodeVolumes.NONE.equals(reports.get(node.id())))
                        .toList();
        var answers = new HashMap<String, NodeVolumes>();
        var down = new ArrayList<NodeSummary>();
        long number = newNumber();
        Deadline deadline = Deadline.in(manager.timeout());
        Deadline grace = Deadline.in(GRACE);
        Deadline quiet = Deadline.in(NOTICE_DELAY);
        while (true) {
            pending.stream().filter(node -> node.state() == NodeState.DOWN).forEach(down::add);
            List<NodeSummary> asked =
                    pending.stream().filter(node -> node.state() != NodeState.DOWN).toList();
            asked.stream()
                    .map(NodeSummary::id)
                    .gather(Gatherers.windowFixed(BATCH_SIZE))
                    .forEach(batch -> answers.putAll(manager.volumes().survey(batch, number)));
            List<NodeSummary> silent =
                    asked.stream().filter(node -> !answers.containsKey(node.id())).toList();
            OutdatedNodes.requireNone(MachineNodes.withoutMachines(silent));
            if (!silent.isEmpty() && grace.passed()) {
                silent = withoutHarmless(silent, manager.volumes().reported(), harmless, out);
            }
            if (silent.isEmpty()) {
                return new VolumeSurvey(Map.copyOf(answers), List.copyOf(down));
            }
            manager.endSnapshot();
            String name = silent.getFirst().hostname();
            if (!deadline.pause(RETRY_INTERVAL)) {
                throw new BeltException.Unreachable(
                                ClientProblem.UNREACHABLE,
                                "cannot %s: node %s is not responding".formatted(purpose, name))
                        .withDetail("if the node is only slow, raise --timeout")
                        .withRemedy("belt why " + name);
            }
            if (quiet.passed()) {
                out.say("waiting for " + name + " to list its volumes");
                quiet = Deadline.in(BETWEEN_NOTICES);
            }
            List<String> ids = silent.stream().map(NodeSummary::id).toList();
            pending =
                    manager.nodes().list().stream()
                            .filter(node -> ids.contains(node.id()))
                            .toList();
        }
    }

    private static long newNumber() {
        return ThreadLocalRandom.current().nextLong(1L << 59);
    }

    private static List<NodeSummary> withoutHarmless(
            List<NodeSummary> silent,
            Map<String, NodeVolumes> reports,
            Predicate<NodeVolumes> harmless,
            Reporter out) {
        var needed = new ArrayList<NodeSummary>();
        for (NodeSummary node : silent) {
            NodeVolumes report = reports.get(node.id());
            if (report != null && harmless.test(report)) {
                out.warnOnce(
                        node.hostname() + " is slow to list its volumes; using its last report");
            } else {
                needed.add(node);
            }
        }
        return needed;
    }
}
