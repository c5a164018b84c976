package belt.operations.applications.service;

import belt.client.NodeSummary;
import belt.client.TaskSummary;
import belt.core.Durations;
import belt.model.NodeCondition;
import belt.model.TaskState;
import belt.model.health.Impairment;
import belt.operations.access.api.NodeIndex;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// What their nodes have to do with tasks that do not run.
public record TaskNodes(Collection<TaskSummary> tasks, NodeIndex nodes) {
    /// Most tasks start sooner, and their nodes are not worth a request or a word.
    private static final Duration MIN_SLOW_START = Duration.ofSeconds(5);

    /// Whether the task has a node that is to start it.
    private static boolean waits(TaskSummary task) {
        return (task.desired() == TaskState.RUNNING || task.desired() == TaskState.COMPLETE)
                && task.state().after(TaskState.PENDING)
                && task.state().before(TaskState.RUNNING);
    }

    private Optional<TaskSummary> findSlowest(Instant now) {
        return tasks.stream()
                .filter(TaskNodes::waits)
                .min(Comparator.comparing(task -> task.status().at()))
                .filter(task -> task.status().at().plus(MIN_SLOW_START).isBefore(now));
    }

    /// `web.2 has been preparing on node3 for 4m10s`, about the task that has waited longest.
    public Optional<String> findWait(Function<TaskSummary, String> name, Instant now) {
        return findSlowest(now)
                .map(task ->
                        "%s has been %s on %s for %s"
                                .formatted(
                                        name.apply(task),
                                        task.stateText(),
                                        hostname(task),
                                        Durations.text(
                                                Duration.ofSeconds(
                                                        Duration.between(task.status().at(), now)
                                                                .toSeconds()))));
    }

    private String hostname(TaskSummary task) {
        return nodes.find(task.nodeId()).map(NodeSummary::hostname).orElse(task.nodeId());
    }

    /// The conditions of the nodes on which tasks wait or have failed to start.
    public List<Impairment> obstacles() {
        return impairments(
                tasks.stream()
                        .filter(task -> waits(task) || task.status().neverStarted())
                        .toList());
    }

    /// The same, including the nodes of running tasks.
    public List<Impairment> all() {
        return impairments(
                tasks.stream()
                        .filter(task ->
                                waits(task) || task.running() || task.status().neverStarted())
                        .toList());
    }

    private List<Impairment> impairments(List<TaskSummary> some) {
        List<String> ids = some.stream().map(TaskSummary::nodeId).distinct().toList();
        nodes.read(ids);
        return NodeSummary.impairments(ids.stream().flatMap(id -> nodes.find(id).stream()).toList())
                .stream()
                .filter(each -> each.kind() != NodeCondition.Kind.RAFT_LOG)
                .toList();
    }
}
