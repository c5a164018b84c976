package belt.http.swarm.cluster;

import belt.http.server.Exchange;
import belt.http.server.Permission;
import belt.http.server.Router;
import belt.http.swarm.node.LeaderGate;
import belt.http.swarm.node.LocalNode;
import belt.http.swarm.node.Requests;
import belt.model.AccessEvent;
import belt.model.ClusterRestore;
import belt.model.NodeId;
import belt.store.View;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/// The whole state of a cluster as one document, with its CA's key and all secrets, and a node that continues from it.
public final class BackupApi {
    /// A hundred thousand tasks take about a tenth of this.
    private static final int LIMIT_BYTES = 512 << 20;

    private static final String TRIAL = "/belt/v1/trial";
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
                            gate.recordDownload(exchange, cluster, AccessEvent.BACKUP);
                            var bytes = new ByteArrayOutputStream();
                            cluster.store().save(bytes);
                            exchange.send(200, TYPE, bytes.toByteArray());
                        }))
                .on("POST", "/belt/v1/restore", (exchange, _) -> restore(exchange, false))
                .on("POST", TRIAL, (exchange, _) -> restore(exchange, true))
                .on(Permission.READ, "GET", TRIAL, gate.onLeader(BackupApi::inspectTrial))
                .on(
                        "DELETE",
                        TRIAL,
                        gate.onLeader((exchange, _, cluster) -> {
                            cluster.control().endTrial();
                            exchange.empty(200);
                        }));
    }

    private void restore(Exchange exchange, boolean trial)
            throws IOException, InterruptedException {
        Requests.requireOutside(local);
        byte[] backup = exchange.body(LIMIT_BYTES);
        exchange.mayBeSilent();
        NodeId id = local.restore(backup, trial);
        exchange.json(200, json -> json.value(id.value()));
    }

    private static void inspectTrial(
            Exchange exchange, List<String> parts, LocalNode.Standing.Leading cluster) {
        Optional<List<String>> suspended =
                cluster.store()
                        .read(view ->
                                view.restore()
                                        .filter(ClusterRestore::trial)
                                        .map(trial -> suspended(view, trial)));
        exchange.json(
                200,
                json ->
                        json.object(o -> {
                            o.flag("Active", suspended.isPresent());
                            o.textsIfAny("Suspended", suspended.orElse(List.of()));
                        }));
    }

    private static List<String> suspended(View view, ClusterRestore trial) {
        return view.services().stream()
                .filter(each -> trial.suspendsTasks(each) || trial.suspendsSchedule(each))
                .map(each -> each.spec().name())
                .sorted()
                .toList();
    }
}
