package belt.http.swarm.monitor;

import belt.http.server.Exchange;
import belt.http.server.Router;
import belt.http.swarm.node.LeaderGate;
import belt.http.swarm.node.LocalNode;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.RelayedQuery;
import belt.spec.ApiError;
import belt.spec.json.JsonWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// `/belt/v1/sessions`: lets an operator examine nodes through their sessions with the leader instead of connecting to each.
public final class SessionsApi {
    private static final int MAX_SECONDS = 60;
    private static final int MAX_BODY_BYTES = 4 << 20;

    private final LeaderGate gate;

    public SessionsApi(LeaderGate gate) {
        this.gate = gate;
    }

    public void addTo(Router router) {
        router.on(
                "GET",
                "/belt/v1/sessions/missing",
                gate.onLeader((exchange, _, leading) -> missing(exchange, leading)));
        router.on(
                "POST",
                "/belt/v1/sessions/query",
                gate.onLeader((exchange, _, leading) -> query(exchange, leading)));
    }

    private static void missing(Exchange exchange, LocalNode.Standing.Leading leading)
            throws IOException {
        List<NodeId> all =
                leading.store().read(view -> view.nodes().stream().map(Node::id).toList());
        List<String> ids =
                all.stream().filter(leading.control()::isDisconnected).map(NodeId::value).toList();
        exchange.longJson(
                200,
                json ->
                        json.object(o -> {
                            o.array("Nodes", ids, JsonWriter::value);
                            o.number("Connecting", leading.control().connectingNodes());
                        }));
    }

    /// The body has one line for each query: the node's ID, a space, and the target.
    private static void query(Exchange exchange, LocalNode.Standing.Leading leading)
            throws IOException, InterruptedException {
        int seconds = DiagnosisApi.number(exchange.query(), "seconds", 1, MAX_SECONDS);
        List<RelayedQuery> queries =
                new String(exchange.body(MAX_BODY_BYTES), StandardCharsets.UTF_8)
                        .lines()
                        .map(SessionsApi::parse)
                        .toList();
        if (queries.size() > RelayedQuery.MAX_BATCH) {
            throw ApiError.badRequest(
                    "the request has "
                            + queries.size()
                            + " queries, but the limit is "
                            + RelayedQuery.MAX_BATCH);
        }
        exchange.mayBeSilent();
        Map<Integer, RelayedQuery.Reply> replies =
                leading.control().queryNodes(queries, Duration.ofSeconds(seconds));
        exchange.longJson(200, json -> json.array(replies.entrySet(), SessionsApi::write));
    }

    private static RelayedQuery parse(String line) {
        String[] words = line.split(" ", 2);
        if (words.length != 2 || !RelayedQuery.isAllowed(words[1])) {
            throw ApiError.badRequest("this query cannot be relayed: '" + line + "'");
        }
        return new RelayedQuery(new NodeId(words[0]), words[1]);
    }

    private static void write(JsonWriter json, Map.Entry<Integer, RelayedQuery.Reply> reply) {
        json.object(o -> {
            o.number("Index", reply.getKey());
            o.number("Status", reply.getValue().status());
            o.text("Body", reply.getValue().body());
            o.duration("Elapsed", reply.getValue().elapsed());
        });
    }
}
