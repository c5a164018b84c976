package belt.client;

import belt.core.json.JsonObject;
import belt.model.NodeCondition;
import java.util.List;

/// Whether a node can do its work (`GET /belt/v1/diagnosis/work`).
///
/// @param container the outcome of its trial container: `passed`, `failed`, `pending` or `skipped`
/// @param detail the step that failed with its error, or the step that is pending
public record WorkReport(String container, String detail, List<NodeCondition> conditions) {
    public WorkReport {
        conditions = List.copyOf(conditions);
    }

    static WorkReport of(JsonObject report) {
        return new WorkReport(
                report.text("Container"), report.text("Detail"), NodeDecoder.conditions(report));
    }

    public boolean failed() {
        return container.equals("failed");
    }

    public boolean pending() {
        return container.equals("pending");
    }
}
