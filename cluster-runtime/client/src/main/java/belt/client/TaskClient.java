package belt.client;

import static belt.client.ApiRequests.NOTHING;
import static belt.client.ApiRequests.filters;
import static belt.client.ApiRequests.word;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The cluster's tasks.
public final class TaskClient {
    private static final int SAMPLE = 200;

    private final ApiRequests api;

    TaskClient(ApiRequests api) {
        this.api = api;
    }

    /// Tasks by the API's filters: `service`, `node`, `desired-state`, `name`, `id`, `_up-to-date`.
    public List<TaskSummary> list(Map<String, List<String>> filters) {
        return api.getList("/tasks" + filters(filters)).stream().map(TaskSummary::of).toList();
    }

    /// Those of some slots. An older manager returns all.
    public List<TaskSummary> list(
            Map<String, List<String>> filters, long firstSlot, long lastSlot) {
        return api
                .getList("/tasks" + filters(filters) + "&slots=" + firstSlot + "-" + lastSlot)
                .stream()
                .map(TaskSummary::of)
                .toList();
    }

    /// A service's tasks; of a large replicated one the newest in each state.
    public TaskSummary.Sample sample(ServiceSummary service, Map<String, List<String>> filters) {
        var own = new HashMap<>(filters);
        own.put("service", List.of(service.id()));
        Wire.Reply reply =
                api.send(
                        "GET",
                        "/tasks" + filters(own) + (service.isLarge() ? "&sample=" + SAMPLE : ""),
                        NOTHING);
        return TaskSummary.Sample.of(
                api.list(reply.body()).stream().map(TaskSummary::of).toList(),
                reply.header("belt-omitted-tasks"));
    }

    /// @param name id, or id prefix
    public TaskSummary require(String name) {
        return TaskSummary.of(api.getObject("/tasks/" + word(name)));
    }
}
