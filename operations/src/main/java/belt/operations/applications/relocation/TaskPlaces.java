package belt.operations.applications.relocation;

import belt.client.ClusterClient;
import belt.client.TaskSummary;
import belt.model.TaskState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Which tasks are on which node in a {@link Forecast}. A cluster may have very many, so only those that matter are read. Not thread-safe.
final class TaskPlaces {
    /// Ids in the filter of one request.
    private static final int AT_ONCE = 50;

    private final ClusterClient client;
    private final Set<String> asked = new HashSet<>();
    private final Set<String> seen = new HashSet<>();
    private final Map<String, List<TaskSummary>> byNode = new HashMap<>();

    TaskPlaces(ClusterClient client) {
        this.client = client;
    }

    /// Reads the tasks of nodes or services, once.
    ///
    /// @param filter `node` or `service`
    void read(String filter, Collection<String> ids) {
        List<String> open = ids.stream().filter(id -> !asked.contains(id)).toList();
        asked.addAll(open);
        for (int at = 0; at < open.size(); at += AT_ONCE) {
            List<String> some = open.subList(at, Math.min(open.size(), at + AT_ONCE));
            for (TaskSummary task : client.tasks().list(Map.of(filter, some))) {
                if (seen.add(task.id())) {
                    all(task.nodeId()).add(task);
                }
            }
        }
    }

    private List<TaskSummary> all(String node) {
        return byNode.computeIfAbsent(node, _ -> new ArrayList<>());
    }

    /// Those that run on a node, or are about to.
    List<TaskSummary> live(String node) {
        return all(node).stream()
                .filter(task -> !task.state().terminal())
                .filter(task -> task.desired() == TaskState.COMPLETE || !task.desired().terminal())
                .toList();
    }

    /// Those that may have written something there, also if they have ended.
    List<TaskSummary> started(String node) {
        return all(node).stream()
                .filter(task -> task.nodeId().equals(node) && task.state() != TaskState.REJECTED)
                .toList();
    }

    void move(TaskSummary task, String from, String to) {
        all(from).remove(task);
        all(to).add(task);
    }
}
