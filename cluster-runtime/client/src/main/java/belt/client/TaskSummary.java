package belt.client;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// A task.
///
/// @param id its id
/// @param serviceId the service it belongs to
/// @param slot 0 for tasks of global services
/// @param nodeId empty while it has no node
/// @param image empty for plain processes
/// @param desired the desired state
/// @param state the observed state
/// @param document the API's whole object
public record TaskSummary(
        String id,
        String serviceId,
        long slot,
        String nodeId,
        String image,
        String desired,
        State state,
        JsonObject document) {
    /// The observed state.
    ///
    /// @param word `running`, `failed`, …
    /// @param since when it began
    /// @param message the agent's message
    /// @param error empty if there is none
    public record State(String word, Instant since, String message, String error) {}

    /// Tasks of a service that may have too many to read them all.
    ///
    /// @param omitted how many more there are, by observed and desired state: `running/running`
    public record Sample(List<TaskSummary> tasks, Map<String, Long> omitted) {
        public long omittedRunning() {
            return omitted.getOrDefault("running/running", 0L);
        }

        static Sample of(List<TaskSummary> tasks, String header) {
            var omitted = new LinkedHashMap<String, Long>();
            Pattern.compile("([a-z/]+)=(\\d{1,18})")
                    .matcher(header)
                    .results()
                    .forEach(each -> omitted.put(each.group(1), Long.valueOf(each.group(2))));
            return new Sample(tasks, omitted);
        }
    }

    static TaskSummary of(JsonObject task) {
        return new TaskSummary(
                task.text("ID"),
                task.text("ServiceID"),
                task.number("Slot"),
                task.text("NodeID"),
                task.text("Spec", "ContainerSpec", "Image"),
                task.text("DesiredState"),
                new State(
                        task.text("Status", "State"),
                        time(task.text("Status", "Timestamp")),
                        task.text("Status", "Message"),
                        task.text("Status", "Err")),
                task);
    }

    private static Instant time(String text) {
        try {
            return Instant.parse(text);
        } catch (DateTimeParseException _) {
            return Instant.EPOCH;
        }
    }

    public boolean running() {
        return state.word().equals("running");
    }

    public Instant createdAt() {
        return time(document.text("CreatedAt"));
    }
}
