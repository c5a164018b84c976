package belt.client;

import belt.core.json.JsonObject;
import belt.model.health.ClusterProblem;
import belt.model.health.ProblemKind;
import java.util.List;
import java.util.Map;

/// The leader's list of problems, and its alerts.
public final class HealthClient {
    private final ApiRequests api;

    HealthClient(ApiRequests api) {
        this.api = api;
    }

    public List<ClusterProblem> problems() {
        return decode(api.getObject("/belt/v1/problems"));
    }

    /// Has the leader send a test alert.
    ///
    /// @return each receiver's error by name; empty for a success
    public Map<String, String> testAlerts() {
        return api.object(api.post("/belt/v1/alerts/test")).textMap("Errors");
    }

    static List<ClusterProblem> decode(JsonObject document) {
        return document.objects("Problems").stream()
                .map(each ->
                        new ClusterProblem(
                                ProblemKind.parse(each.text("Kind")),
                                each.text("Subject"),
                                each.text("Owner"),
                                each.text("Message"),
                                each.text("Command"),
                                ApiValues.time(each.text("Since"))))
                .toList();
    }
}
