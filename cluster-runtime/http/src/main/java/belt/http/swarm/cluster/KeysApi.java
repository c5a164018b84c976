package belt.http.swarm.cluster;

import belt.core.Secret;
import belt.core.json.JsonObject;
import belt.http.server.Exchange;
import belt.http.server.Router;
import belt.http.swarm.node.LeaderGate;
import belt.http.swarm.node.LocalNode;
import belt.http.swarm.node.Requests;
import belt.spec.ApiError;
import java.io.IOException;

/// Rotation of the encryption keys.
public final class KeysApi {
    private final LeaderGate gate;
    private final LocalNode local;

    public KeysApi(LeaderGate gate, LocalNode local) {
        this.gate = gate;
        this.local = local;
    }

    public void addTo(Router router) {
        router.on("POST", "/belt/v1/keys/log", (exchange, _) -> addLogKey(exchange))
                .on(
                        "POST",
                        "/belt/v1/keys/rotations",
                        gate.onLeader((exchange, _, cluster) -> recordRotation(exchange, cluster)))
                .on(
                        "POST",
                        "/belt/v1/keys/secrets",
                        gate.onLeader((exchange, _, cluster) -> {
                            exchange.mayBeSilent();
                            cluster.control().rotateDataKey();
                            exchange.empty(200);
                        }));
    }

    /// Each manager receives the key directly. In the log, the old key would reveal it.
    private void addLogKey(Exchange exchange) throws IOException, InterruptedException {
        JsonObject body = Requests.body(exchange);
        exchange.mayBeSilent();
        boolean encrypted = local.addLogKey(Secret.of(body.text("Key")), body.flag("Active"));
        exchange.json(200, json -> json.object(o -> o.flag("Encrypted", encrypted)));
    }

    /// The client reports each rotation, because managers take no part in some of them.
    private static void recordRotation(Exchange exchange, LocalNode.Standing.Leading cluster)
            throws IOException, InterruptedException {
        String name = Requests.body(exchange).text("Name");
        if (!name.matches("[a-z-]{1,32}")) {
            throw ApiError.badRequest("Name must be 1 to 32 lowercase letters or hyphens");
        }
        cluster.control().recordRotation(name);
        exchange.empty(200);
    }
}
