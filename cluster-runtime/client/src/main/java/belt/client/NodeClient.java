package belt.client;

import static belt.client.ApiRequests.filters;
import static belt.client.ApiRequests.retried;
import static belt.client.ApiRequests.word;

import belt.core.json.JsonObject;
import belt.model.NodeSpec;
import belt.spec.json.SpecCodec;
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
        return NodeDecoder.decodeCompact(
                api.getList(Read.NODES.target() + filters(filters).replace('?', '&')));
    }

    /// The nodes with these host names.
    public List<NodeSummary> named(List<String> names) {
        return NodeDecoder.decodeCompact(
                api.getList(
                        Read.NODES.target()
                                + filters(Map.of("name", names)).replace('?', '&')
                                + "&exact=1"));
    }

    /// The nodes with this version or a later one. Becoming ready does not change a node's version.
    public List<NodeSummary> listSince(long version) {
        return NodeDecoder.decodeCompact(
                api.getList(Read.NODES.target() + "&since-version=" + version));
    }

    /// @param name id, host name, or id prefix
    public NodeSummary require(String name) {
        return NodeDecoder.decode(api.getObject("/nodes/" + word(name)));
    }

    /// Changes a node: reads its spec, changes it and writes it back, and retries on a version conflict.
    ///
    /// @param name id, host name, or id prefix
    /// @return the node before the change
    public NodeSummary change(String name, UnaryOperator<NodeSpec> change) {
        return retried(() -> {
            JsonObject stored = api.getObject("/nodes/" + word(name));
            NodeSummary seen = NodeDecoder.decode(stored);
            api.post(
                    "/nodes/" + word(seen.id()) + "/update?version=" + seen.version(),
                    Specs.complete(Specs.update(SpecCodec.NODE, stored.object("Spec"), change)));
            return seen;
        });
    }

    public void remove(String name, boolean force) {
        api.delete("/nodes/" + word(name) + (force ? "?force=1" : ""));
    }
}
