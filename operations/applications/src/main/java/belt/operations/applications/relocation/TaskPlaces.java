package belt.operations.applications.relocation;

import belt.client.ClusterClient;
import belt.client.TaskGroup;
import belt.model.TaskState;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Which tasks are on which node in a {@link Workload}. A cluster may have very many, so only those that matter are read, and they
/// are stored as groups. Not thread-safe.
final class TaskPlaces {
    /// Ids in the filter of one request.
    private static final int AT_ONCE = 50;

    private final ClusterClient client;
    private final Set<String> asked = new HashSet<>();

    /// For each node, the indexes of the members of each group that are on it.
    private final Map<String, Map<TaskGroup, BitSet>> byNode = new HashMap<>();

    TaskPlaces(ClusterClient client) {
        this.client = client;
    }

    /// Reads the tasks of nodes or services, once.
    ///
    /// @param filter `node` or `service`
    void read(String filter, Collection<String> ids) {
        List<String> open = ids.stream().filter(id -> !asked.contains(id)).distinct().toList();

        for (int at = 0; at < open.size(); at += AT_ONCE) {
            List<String> some = open.subList(at, Math.min(open.size(), at + AT_ONCE));
            for (TaskGroup group : client.tasks().groups(Map.of(filter, some))) {
                if (!asked.contains(group.key().nodeId())
                        && !asked.contains(group.key().serviceId())) {
                    members(group.key().nodeId(), group).set(0, group.size());
                }
            }
        }
        asked.addAll(open);
    }

    private BitSet members(String node, TaskGroup group) {
        return byNode.computeIfAbsent(node, _ -> new LinkedHashMap<>())
                .computeIfAbsent(group, _ -> new BitSet());
    }

    private List<PlacedTask> select(String node, Predicate<TaskGroup.Key> wanted) {
        var tasks = new ArrayList<PlacedTask>();
        byNode.getOrDefault(node, Map.of())
                .forEach((group, members) -> {
                    if (wanted.test(group.key())) {
                        members.stream().forEach(index -> tasks.add(new PlacedTask(group, index)));
                    }
                });
        return tasks;
    }

    /// Those that run on a node, or are about to.
    List<PlacedTask> live(String node) {
        return select(node, TaskGroup.Key::live);
    }

    /// By service id, the tasks that the scheduler has placed on a node. A pending task of a global service has a node, but reserves nothing.
    Map<String, Long> countOwn(String node) {
        return count(
                node, key -> key.nodeId().equals(node) && key.state().after(TaskState.PENDING));
    }

    /// By service id, the tasks that were moved to a node.
    Map<String, Long> countArrived(String node) {
        return count(node, key -> !key.nodeId().equals(node));
    }

    private Map<String, Long> count(String node, Predicate<TaskGroup.Key> wanted) {
        return select(node, wanted.and(TaskGroup.Key::live)).stream()
                .collect(Collectors.groupingBy(PlacedTask::serviceId, Collectors.counting()));
    }

    /// Those that may have written something there, also if they have ended.
    List<PlacedTask> started(String node) {
        return select(node, key -> key.nodeId().equals(node) && key.state() != TaskState.REJECTED);
    }

    void move(PlacedTask task, String from, String to) {
        members(from, task.group()).clear(task.index());
        members(to, task.group()).set(task.index());
    }
}
