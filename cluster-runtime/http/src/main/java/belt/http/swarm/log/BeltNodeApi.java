package belt.http.swarm.log;

import belt.http.json.JsonBodies;
import belt.http.server.Exchange;
import belt.http.server.Permission;
import belt.http.server.Router;
import belt.http.swarm.node.LocalNode;
import belt.http.swarm.node.Requests;
import belt.model.NodeId;
import belt.spec.ApiError;
import belt.spec.json.JsonWriter;
import belt.spec.json.Words;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/// `/belt/v1`: functions that Docker's API lacks.
public final class BeltNodeApi {
    private final LocalNode local;
    private final LogSource logs;
    private final String beltVersion;

    public BeltNodeApi(LocalNode local, LogSource logs, String beltVersion) {
        this.local = local;
        this.logs = logs;
        this.beltVersion = beltVersion;
    }

    public void addTo(Router router) {
        router.on(Permission.READ, "GET", "/belt/v1/node", (exchange, _) -> node(exchange))
                .on(Permission.READ, "GET", "/belt/v1/raft", (exchange, _) -> raft(exchange))
                .on("GET", "/belt/v1/logs", (exchange, _) -> logs(exchange))
                .on("POST", "/belt/v1/managers", (exchange, _) -> managers(exchange))
                .on(
                        "DELETE",
                        "/belt/v1/bundle-server",
                        (exchange, _) -> stopServingBundle(exchange));
    }

    private void stopServingBundle(Exchange exchange) {
        local.stopServingBundle();
        exchange.empty(200);
    }

    private void managers(Exchange exchange) throws IOException, InterruptedException {
        List<String> addresses = Requests.body(exchange).texts("Addresses");
        for (String each : addresses) {
            if (!each.matches("\\S+:([1-5]?\\d{1,4}|6[0-4]\\d{3})")) {
                throw ApiError.badRequest(
                        "a manager's address must be HOST:PORT, not '" + each + "'");
            }
        }
        local.suggestManagers(addresses);
        exchange.empty(200);
    }

    private void node(Exchange exchange) {
        LocalNode.Facts facts = local.facts();
        LocalNode.Standing standing = local.standing();
        NodeId id = facts.id();
        exchange.json(
                200,
                json ->
                        json.object(o -> {
                            o.text("Version", beltVersion);
                            o.text("NodeID", id == null ? "" : id.value());
                            o.text("Addr", facts.address());
                            o.text("State", Words.of(facts.state()));
                            o.text("Role", role(standing));
                            o.flag("ControlAvailable", facts.manager());
                            o.flag("Leader", standing instanceof LocalNode.Standing.Leading);
                            o.text("LeaderAPI", leaderApi(standing));
                            o.text("Error", facts.error());
                            // what the pool of a cluster that it begins or joins has to avoid
                            if (facts.state() == LocalNode.State.INACTIVE) {
                                o.array("Ranges", local.usedRanges(), JsonWriter::value);
                                o.text("Caller", exchange.callerAddress());
                            }
                            o.array(
                                    "Managers",
                                    facts.managers(),
                                    (w, each) ->
                                            w.object(m -> {
                                                m.text("NodeID", each.id().value());
                                                m.text("Addr", each.address());
                                            }));
                        }));
    }

    private static String role(LocalNode.Standing standing) {
        return switch (standing) {
            case LocalNode.Standing.NotMember _ -> "";
            case LocalNode.Standing.Worker _ -> "worker";
            case LocalNode.Standing.Locked _,
                    LocalNode.Standing.Starting _,
                    LocalNode.Standing.Leaderless _,
                    LocalNode.Standing.Following _,
                    LocalNode.Standing.Leading _ ->
                    "manager";
        };
    }

    private static String leaderApi(LocalNode.Standing standing) {
        return standing instanceof LocalNode.Standing.Following(_, var address)
                ? address.getHostString() + ":" + address.getPort()
                : "";
    }

    private void raft(Exchange exchange) {
        exchange.send(200, "application/json", JsonBodies.document(local.raft()));
    }

    private void logs(Exchange exchange) throws IOException, InterruptedException {
        String unit = exchange.query().text("unit");
        long tail = LogsApi.tail(exchange.query().text("tail"));
        boolean follow = exchange.query().lenientFlag("follow");
        Thread reader = Thread.currentThread();
        exchange.whenClientGone(reader::interrupt);
        try (OutputStream out = new LazyStream(exchange)) {
            logs.copy(unit.isEmpty() ? "beltd" : unit, tail, follow, out);
            out.flush();
        }
    }
}
