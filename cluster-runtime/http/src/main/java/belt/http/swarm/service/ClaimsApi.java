package belt.http.swarm.service;

import belt.core.ClaimLabel;
import belt.http.dto.Fields;
import belt.http.server.ApiError;
import belt.http.server.Exchange;
import belt.http.server.Permission;
import belt.http.server.Router;
import belt.http.swarm.node.LeaderGate;
import belt.http.swarm.node.LocalNode;
import belt.http.swarm.node.Lookup;
import belt.http.swarm.node.Requests;
import belt.model.Node;
import belt.model.VolumeClaim;
import java.io.IOException;
import java.util.List;

/// Claims on volumes. The volumes themselves are each engine's own, at `/volumes`.
public final class ClaimsApi {
    private static final String PATH = "/belt/v1/claims";

    private final LeaderGate gate;

    public ClaimsApi(LeaderGate gate) {
        this.gate = gate;
    }

    public void addTo(Router router) {
        router.on(Permission.READ, "GET", PATH, gate.onLeader(ClaimsApi::list))
                .on("PUT", PATH + "/{volume}", gate.onLeader(ClaimsApi::put))
                .on("DELETE", PATH + "/{volume}", gate.onLeader(ClaimsApi::remove));
    }

    private static void list(
            Exchange exchange, List<String> parts, LocalNode.Standing.Leading leading)
            throws IOException {
        List<VolumeClaim> all = leading.store().read(view -> List.copyOf(view.claims()));
        exchange.longJson(
                200,
                json ->
                        json.array(
                                all,
                                (w, each) ->
                                        w.object(o -> {
                                            o.text("Volume", each.volume());
                                            o.number("Version", each.meta().version());
                                            o.text("NodeID", each.node().value());
                                            o.text("Hostname", each.hostname());
                                            o.flag("Moving", each.moving());
                                        })));
    }

    private static void put(
            Exchange exchange, List<String> parts, LocalNode.Standing.Leading leading)
            throws IOException, InterruptedException {
        String volume = parts.getFirst();
        if (volume.contains("{") || !ClaimLabel.isClaimable(volume)) {
            throw ApiError.badRequest("'" + volume + "' is not the name of a volume");
        }
        long version = Requests.version(exchange, "claim");
        Fields body = Requests.body(exchange);
        Node node = leading.store().read(view -> Lookup.node(view, body.text("NodeID")));
        long next =
                leading.control()
                        .putClaim(
                                VolumeClaim.of(volume, node).withMoving(body.flag("Moving")),
                                version);
        exchange.json(200, json -> json.object(o -> o.number("Version", next)));
    }

    private static void remove(
            Exchange exchange, List<String> parts, LocalNode.Standing.Leading leading) {
        leading.control().removeClaim(parts.getFirst(), Requests.version(exchange, "claim"));
        exchange.empty(200);
    }
}
