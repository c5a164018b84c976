package belt.client;

import belt.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The API's documents as they were sent, for commands that pass them on, such as `inspect`.

public final class DocumentClient {
    private static final int MAX_SINGLE_REQUESTS = 10;

    private final ApiRequests api;

    DocumentClient(ApiRequests api) {
        this.api = api;
    }

    public JsonObject info() {
        return api.getObject("/info");
    }

    /// Without the join tokens.
    public JsonObject cluster() {
        return api.getObject("/swarm").remove("JoinTokens");
    }

    public List<JsonObject> nodes() {
        return api.getList("/nodes");
    }

    /// In the given order, without nodes that were removed meanwhile.
    public List<JsonObject> nodes(List<NodeSummary> wanted) {
        if (wanted.size() <= MAX_SINGLE_REQUESTS) {
            return wanted.stream()
                    .flatMap(node -> api.find("/nodes/" + ApiRequests.word(node.id())).stream())
                    .toList();
        }
        var byId = new HashMap<String, JsonObject>();
        nodes().forEach(node -> byId.put(node.text("ID"), node));
        return wanted.stream().flatMap(node -> Stream.ofNullable(byId.get(node.id()))).toList();
    }

    public JsonObject node(String id) {
        return api.getObject("/nodes/" + ApiRequests.word(id));
    }

    public List<JsonObject> tasks() {
        return api.getList("/tasks");
    }

    /// The tasks that {@link TaskClient#sample} returns.
    public List<JsonObject> taskSample(ServiceSummary service) {
        return api.getList(
                TaskClient.samplePath(service, Map.of(), ServiceSummary.MAX_LISTED_TASKS));
    }
}
