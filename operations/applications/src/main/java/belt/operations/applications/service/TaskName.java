package belt.operations.applications.service;

import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.client.TaskSummary;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A task as people name it: `web.2`, or `agent.NODE-ID` of a global service. As `belt logs` prints it, the task's id follows.
///
/// @param service its name
/// @param slot a number, or a node's id
/// @param id the beginning of the task's id; may be empty
public record TaskName(String service, String slot, String id) {
    private static final Pattern FORM = Pattern.compile("([^.]+)\\.([^.]+)(?:\\.(\\w+))?");

    /// @return empty if the text has another form
    public static Optional<TaskName> find(String text) {
        Matcher parts = FORM.matcher(text);
        return parts.matches()
                ? Optional.of(
                        new TaskName(
                                parts.group(1),
                                parts.group(2),
                                Objects.requireNonNullElse(parts.group(3), "")))
                : Optional.empty();
    }

    /// What follows the service's name in that of a task.
    public static String slotOf(TaskSummary task) {
        return task.slot() > 0 ? Long.toString(task.slot()) : task.nodeId();
    }

    /// The tasks with this name, also those that have ended.
    ///
    /// @param found the service that {@link #service} means
    public List<TaskSummary> tasks(ClusterClient client, ServiceSummary found) {
        boolean numbered = slot.matches("\\d{1,18}");
        long number = numbered ? Long.parseLong(slot) : 0;
        var filters = new HashMap<>(Map.of("service", List.of(found.id())));
        if (!numbered) {
            filters.put("name", List.of(found.name() + "." + slot + "."));
        }
        return client.tasks().list(filters, number, number).stream()
                .filter(task -> numbered ? task.slot() == number : slotOf(task).equals(slot))
                .filter(task -> task.id().startsWith(id))
                .toList();
    }
}
