package belt.http.swarm.cluster;

import belt.core.json.JsonObject;
import belt.http.dto.NodeJson;
import belt.http.server.Exchange;
import belt.http.server.Permission;
import belt.http.server.Query;
import belt.http.server.Router;
import belt.http.swarm.node.Filters;
import belt.http.swarm.node.LeaderGate;
import belt.http.swarm.node.LocalNode;
import belt.http.swarm.node.Lookup;
import belt.http.swarm.node.Requests;
import belt.model.Availability;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.NodeSpec;
import belt.model.StoredResource;
import belt.model.drain.Drain;
import belt.spec.ApiError;
import belt.spec.json.EchoMarkers;
import belt.spec.json.NodeSpecJson;
import belt.spec.json.Words;
import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// `/nodes`.
public final class NodesApi {
    private static final Set<String> FILTERS =
            Set.of("id", "name", "label", "node.label", "role", "membership");

    private final LeaderGate gate;
    private final LocalNode local;

    public NodesApi(LeaderGate gate, LocalNode local) {
        this.gate = gate;
        this.local = local;
    }

    public void addTo(Router router) {
        router.on(Permission.METRICS, "GET", "/nodes", gate.onLeader(this::list))
                .on(Permission.READ, "GET", "/nodes/{id}", gate.onLeader(this::inspect))
                .on("POST", "/nodes/{id}/update", gate.onLeader(this::update))
                .on("DELETE", "/nodes/{id}", gate.onLeader(this::remove));
    }

    private void list(Exchange exchange, List<String> parts, LocalNode.Standing.Leading cluster)
            throws IOException {
        Filters filters = Filters.parse(exchange, FILTERS);
        filters.requireWords("role", Set.of("worker", "manager"), "role");
        filters.requireWords("membership", Set.of("accepted", "pending"), "membership");
        // belt's own parameter: as a prefix, node1 matches a third of 3,000 nodes.
        boolean exact = exchange.query().lenientFlag("exact");
        long since = sinceVersion(exchange.query());
        List<Node> nodes =
                cluster.store()
                        .read(view ->
                                view.nodes().stream()
                                        .filter(node -> matches(node, filters))
                                        .filter(node ->
                                                !exact
                                                        || filters.any(
                                                                "name",
                                                                node.description().hostname()
                                                                        ::equals))
                                        .filter(node -> node.meta().version() >= since)
                                        .toList());
        Standings standings = standings(cluster);
        Set<NodeJson.Part> omissible = omissible(exchange.query());
        exchange.longJson(
                200,
                json ->
                        json.array(
                                IntStream.range(0, nodes.size()).boxed().toList(),
                                (o, i) -> {
                                    Node node = nodes.get(i);
                                    NodeJson.write(
                                            o,
                                            node,
                                            standings.of(node),
                                            part ->
                                                    i > 0
                                                            && omissible.contains(part)
                                                            && part.isSame(node, nodes.get(i - 1)));
                                }));
    }

    /// `since-version` is belt's own parameter, for polling a large cluster.
    private static long sinceVersion(Query query) {
        String text = query.text("since-version");
        if (!text.matches("[0-9]{0,18}")) {
            throw ApiError.badRequest("invalid since-version: '" + text + "'");
        }
        return text.isEmpty() ? 0 : Long.parseLong(text);
    }

    /// `compact` is belt's own parameter: most of a node's document is the same as that of the node before it.
    private static Set<NodeJson.Part> omissible(Query query) {
        if (query.text("compact").equals("2")) {
            return EnumSet.allOf(NodeJson.Part.class);
        }
        return query.lenientFlag("compact") ? Set.of(NodeJson.Part.TLS) : Set.of();
    }

    private static boolean matches(Node node, Filters filters) {
        return filters.prefix("id", node.id().value())
                && filters.prefix("name", node.description().hostname())
                && filters.labels("label", node.description().engine().labels())
                && filters.labels("node.label", node.spec().labels())
                && filters.any("role", word -> word.equalsIgnoreCase(Words.of(node.role())))
                && filters.any(
                        "membership", word -> word.equalsIgnoreCase(Words.of(node.membership())));
    }

    /// @param leader reached only on the leader: this node
    /// @param managers whether each of them can be reached
    /// @param drained see {@link Drain#formerAvailabilities}
    private record Standings(
            @Nullable NodeId leader,
            Map<NodeId, Boolean> managers,
            Map<NodeId, Availability> drained) {
        NodeJson.Standing of(Node node) {
            boolean leads = node.id().equals(leader);
            return new NodeJson.Standing(
                    leads,
                    leads || managers.getOrDefault(node.id(), false),
                    drained.get(node.id()));
        }
    }

    private Standings standings(LocalNode.Standing.Leading cluster) {
        List<StoredResource> drains =
                cluster.store().read(view -> List.copyOf(view.resources(Drain.KIND)));
        return new Standings(
                local.facts().id(),
                cluster.control().managers(),
                Drain.formerAvailabilities(drains.stream().map(Drain.KIND::decode)));
    }

    private void inspect(
            Exchange exchange, List<String> parts, LocalNode.Standing.Leading cluster) {
        Node node = cluster.store().read(view -> Lookup.node(view, parts.getFirst()));
        NodeJson.Standing standing = standings(cluster).of(node);
        exchange.json(200, json -> NodeJson.write(json, node, standing));
    }

    private void update(Exchange exchange, List<String> parts, LocalNode.Standing.Leading cluster)
            throws IOException, InterruptedException {
        long version = Requests.version(exchange, "node");
        JsonObject body = Requests.body(exchange);
        NodeSpec spec = NodeSpecJson.read(body);
        Node node = cluster.store().read(view -> Lookup.node(view, parts.getFirst()));
        cluster.control()
                .updateNode(
                        node.id(),
                        version,
                        spec.withLabels(
                                EchoMarkers.afterUpdate(
                                        body, node.spec().labels(), spec.labels())));
        exchange.empty(200);
    }

    private void remove(Exchange exchange, List<String> parts, LocalNode.Standing.Leading cluster) {
        NodeId id = cluster.store().read(view -> Lookup.node(view, parts.getFirst())).id();
        cluster.control().removeNode(id, exchange.query().lenientFlag("force"));
        exchange.empty(200);
    }
}
