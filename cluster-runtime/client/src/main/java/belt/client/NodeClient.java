package belt.client;

import static belt.client.ApiRequests.filters;
import static belt.client.ApiRequests.retried;
import static belt.client.ApiRequests.word;

import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/// The cluster's nodes.
public final class NodeClient {
    private final ApiRequests api;

    NodeClient(ApiRequests api) {
        this.api = api;
    }

    public List<NodeSummary> list() {
        return list(Map.of());
    }

    /// Nodes by the API's filters; `id` and `name` take beginnings.
    public List<NodeSummary> list(Map<String, List<String>> filters) {
        return NodeSummary.ofCompact(
                api.getList("/nodes?compact=2" + filters(filters).replace('?', '&')));
    }

    /// @param name id, host name, or id prefix
    public NodeSummary require(String name) {
        return NodeSummary.of(api.getObject("/nodes/" + word(name)));
    }

    private void update(NodeSummary seen, JsonObject spec) {
        api.post("/nodes/" + word(seen.id()) + "/update?version=" + seen.version(), spec);
    }

    /// Changes a node: reads its spec, changes it and writes it back, and retries on a version conflict.
    ///
    /// @param name id, host name, or id prefix
    /// @return the node before the change
    public NodeSummary change(String name, UnaryOperator<JsonObject> change) {
        return retried(() -> {
            NodeSummary seen = require(name);
            update(seen, change.apply(seen.spec()));
            return seen;
        });
    }

    public void remove(String name, boolean force) {
        api.delete("/nodes/" + word(name) + (force ? "?force=1" : ""));
    }
}
