package belt.model;

import java.util.Optional;

/// What the templates of a spec stand for in one task.
///
/// @param slot 0 for a task of a global service
public record TemplateValues(
        ServiceId service,
        TaskId task,
        long slot,
        ServiceSpec spec,
        NodeId node,
        String hostname,
        Platform platform) {
    /// The value of an expression such as `.Task.Slot`; empty if it is unknown.
    public Optional<String> find(String expression) {
        return TemplateField.findLabel(expression)
                .map(label -> spec.labels().getOrDefault(label, ""))
                .or(() -> TemplateField.find(expression).map(this::value));
    }

    private String value(TemplateField field) {
        String place = slot != 0 ? Long.toString(slot) : node.value();
        return switch (field) {
            case SERVICE_ID -> service.value();
            case SERVICE_NAME -> spec.name();
            case NODE_ID -> node.value();
            case NODE_HOSTNAME -> hostname;
            case NODE_ARCHITECTURE -> platform.architecture();
            case NODE_OS -> platform.os();
            case TASK_ID -> task.value();
            case TASK_NAME -> spec.name() + "." + place + "." + task.value();
            case TASK_SLOT -> place;
        };
    }
}
