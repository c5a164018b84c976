package belt.client;

import belt.core.json.JsonObject;
import belt.model.ContainerStatus;
import belt.model.TaskSpec;
import belt.model.TaskState;
import belt.model.TaskStatus;
import belt.spec.json.ServiceSpecJson;
import belt.spec.json.TaskSpecJson;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// Decodes the tasks of one response. Their specs are mostly equal, so the latest of each service is reused. Not thread-safe.
final class TaskDecoder {
    private record Decoded(JsonObject json, TaskSpec spec) {}

    private final Map<String, Decoded> specs = new HashMap<>();

    static List<TaskSummary> decodeAll(List<JsonObject> tasks) {
        return tasks.stream().map(new TaskDecoder()::decode).toList();
    }

    /// @param header counts by observed and desired state, such as `running/running=900`
    static List<TaskSummary.Omitted> omitted(String header) {
        return Pattern.compile("([a-z]+)/([a-z]+)=(\\d{1,18})")
                .matcher(header)
                .results()
                .map(each ->
                        new TaskSummary.Omitted(
                                observed(each.group(1)),
                                desired(each.group(2)),
                                Long.parseLong(each.group(3))))
                .toList();
    }

    TaskSummary decode(JsonObject task) {
        String service = task.text("ServiceID");
        return new TaskSummary(
                task.text("ID"),
                service,
                task.number("Slot"),
                task.text("NodeID"),
                ApiValues.time(task.text("CreatedAt")),
                spec(service, task.object("Spec")),
                task.number("JobIteration", "Index"),
                desired(task.text("DesiredState")),
                status(task.object("Status")),
                task.text("DesiredState"),
                task.text("Status", "State"));
    }

    private TaskSpec spec(String service, JsonObject json) {
        Decoded latest = specs.get(service);
        if (latest == null || !latest.json().equals(json)) {
            latest = new Decoded(json, ApiValues.read(json, TaskSpecJson::read));
            specs.put(service, latest);
        }
        return latest.spec();
    }

    private static TaskStatus status(JsonObject status) {
        JsonObject container = status.object("ContainerStatus");
        return new TaskStatus(
                observed(status.text("State")),
                ApiValues.time(status.text("Timestamp")),
                status.text("Message"),
                status.text("Err"),
                status.has("ContainerStatus")
                        ? new ContainerStatus(
                                container.text("ContainerID"),
                                container.number("PID"),
                                (int) container.number("ExitCode"))
                        : null,
                status.has("PortStatus", "Ports")
                        ? ApiValues.read(status.object("PortStatus"), ServiceSpecJson::ports)
                        : List.of());
    }

    private static TaskState observed(String name) {
        return ApiValues.constant(name, TaskState.STARTING);
    }

    private static TaskState desired(String name) {
        return ApiValues.constant(name, TaskState.RUNNING);
    }
}
