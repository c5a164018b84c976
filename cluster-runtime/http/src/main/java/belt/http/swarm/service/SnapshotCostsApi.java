package belt.http.swarm.service;

import belt.core.json.JsonObject;
import belt.http.server.Exchange;
import belt.http.server.Permission;
import belt.http.server.Router;
import belt.http.swarm.node.LeaderGate;
import belt.http.swarm.node.LocalNode;
import belt.model.RelayedQuery;
import belt.model.SnapshotCost;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// `/belt/v1/snapshot-costs`: asks the nodes of claimed volumes what a snapshot would take. A node that does not answer is left out.
public final class SnapshotCostsApi {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final LeaderGate gate;

    public SnapshotCostsApi(LeaderGate gate) {
        this.gate = gate;
    }

    public void addTo(Router router) {
        router.on(
                Permission.READ,
                "GET",
                "/belt/v1/snapshot-costs",
                gate.onLeader((exchange, _, leading) -> list(exchange, leading)));
    }

    private static void list(Exchange exchange, LocalNode.Standing.Leading leading)
            throws IOException, InterruptedException {
        List<RelayedQuery> queries =
                leading.store()
                        .read(view ->
                                exchange.query().all("volume").stream()
                                        .distinct()
                                        .flatMap(volume -> view.claim(volume).stream())
                                        .map(claim ->
                                                new RelayedQuery(
                                                        claim.node(),
                                                        SnapshotCost.target(claim.volume())))
                                        .toList());
        exchange.mayBeSilent();
        var payloads = new ArrayList<String>();
        for (RelayedQuery.Reply reply : leading.control().queryNodes(queries, TIMEOUT).values()) {
            if (reply.status() == 200) {
                payloads.add(JsonObject.parse(reply.body()).text("Payload"));
            }
        }
        exchange.longJson(
                200,
                json ->
                        json.array(
                                payloads,
                                (out, payload) -> out.object(o -> o.text("Payload", payload))));
    }
}
