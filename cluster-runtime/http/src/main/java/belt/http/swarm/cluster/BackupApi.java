package belt.http.swarm.cluster;

import belt.http.server.Exchange;
import belt.http.server.Router;
import belt.http.swarm.node.LeaderGate;
import belt.http.swarm.node.LocalNode;
import belt.http.swarm.node.Requests;
import belt.model.NodeId;
import java.io.ByteArrayOutputStream;
import java.io.IOException;

/// The whole state of a cluster as one document, with its CA's key and all secrets, and a node that continues from it.
public final class BackupApi {
    /// A hundred thousand tasks take about a tenth of this.
    private static final int LIMIT_BYTES = 512 << 20;

    private static final String TYPE = "application/octet-stream";

    private final LeaderGate gate;
    private final LocalNode local;

    public BackupApi(LeaderGate gate, LocalNode local) {
        this.gate = gate;
        this.local = local;
    }

    public void addTo(Router router) {
        router.on(
                        "GET",
                        "/belt/v1/backup",
                        gate.onLeader((exchange, _, cluster) -> {
                            var bytes = new ByteArrayOutputStream();
                            cluster.store().save(bytes);
                            exchange.send(200, TYPE, bytes.toByteArray());
                        }))
                .on("POST", "/belt/v1/restore", (exchange, _) -> restore(exchange));
    }

    private void restore(Exchange exchange) throws IOException, InterruptedException {
        Requests.requireOutside(local);
        byte[] backup = exchange.body(LIMIT_BYTES);
        exchange.mayBeSilent();
        NodeId id = local.restore(backup);
        exchange.json(200, json -> json.value(id.value()));
    }
}
