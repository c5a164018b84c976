package belt.client;

import belt.core.json.JsonObject;
import belt.model.TaskSpec;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// Collects a task list into groups, whether or not the manager has grouped it. Not thread-safe.
final class TaskGrouper {
    private static final Pattern SLOT = Pattern.compile("\\d{1,18}");

    private final TaskDecoder decoder = new TaskDecoder();
    private final Map<TaskSpec, TaskSpec> specs = new HashMap<>();
    private final Map<TaskGroup.Key, TaskGroup> groups = new LinkedHashMap<>();

    void add(JsonObject json) {
        TaskSummary task = decoder.decode(json);
        TaskGroup group = groupOf(task);
        if (json.has("GroupSlots")) {
            SLOT.matcher(json.text("GroupSlots"))
                    .results()
                    .forEach(slot -> group.add(Long.parseLong(slot.group())));
        } else {
            group.add(task.slot());
        }
    }

    List<TaskGroup> groups() {
        return List.copyOf(groups.values());
    }

    static List<TaskGroup> group(List<TaskSummary> tasks) {
        var grouper = new TaskGrouper();
        tasks.forEach(task -> grouper.groupOf(task).add(task.slot()));
        return grouper.groups();
    }

    private TaskGroup groupOf(TaskSummary task) {
        var key =
                new TaskGroup.Key(
                        task.serviceId().intern(),
                        task.nodeId().intern(),
                        specs.computeIfAbsent(task.spec(), spec -> spec),
                        task.jobIteration(),
                        task.state(),
                        task.desired());
        return groups.computeIfAbsent(key, TaskGroup::new);
    }
}
