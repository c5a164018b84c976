package belt.http.swarm.node;

import belt.core.json.JsonObject;
import belt.http.dto.SwarmJson;
import belt.http.json.JsonBodies;
import belt.http.relay.Engine;
import belt.http.relay.EngineForClient;
import belt.http.server.Exchange;
import belt.http.server.Permission;
import belt.http.server.Router;
import belt.model.Cluster;
import belt.spec.json.JsonWriter;
import belt.spec.json.Words;
import belt.store.Store;
import belt.store.View;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// `GET /info`: the engine's, with the cluster's part replaced by beltd's; or beltd's own without an engine.
public final class InfoApi {
    private static final String TWO_MANAGERS =
            """
            WARNING: Running Swarm in a two-manager configuration. This configuration provides
                     no fault tolerance, and poses a high risk to lose control over the cluster.
                     Refer to https://docs.docker.com/engine/swarm/admin_guide/ to configure the
                     Swarm for fault-tolerance.\
            """;

    private record Counts(int nodes, int managers, @Nullable Cluster cluster) {}

    private final LocalNode local;
    private final Engine engine;
    private final OwnInfo own;

    public InfoApi(LocalNode local, Engine engine, OwnInfo own) {
        this.local = local;
        this.engine = engine;
        this.own = own;
    }

    public void addTo(Router router) {
        router.on(Permission.READ, "GET", "/info", (exchange, _) -> info(exchange));
    }

    private void info(Exchange exchange) throws IOException {
        JsonObject info =
                engine.find(new EngineForClient(engine, exchange).versioned("/info"))
                        .orElseGet(own::document);
        Optional<Counts> counts = counts();
        boolean warn = counts.map(c -> c.managers() == 2).orElse(false);
        info.put(JsonObject.parse(JsonBodies.bytes(json -> swarm(json, counts, warn))), "Swarm");
        if (warn) {
            info.add(TWO_MANAGERS, "Warnings");
        }
        exchange.send(200, "application/json", JsonBodies.document(info));
    }

    private Optional<Counts> counts() {
        return store(local.standing()).map(store -> store.read(InfoApi::count));
    }

    private static Counts count(View view) {
        long managers = view.managers().stream().filter(node -> node.manager() != null).count();
        return new Counts(view.nodes().size(), (int) managers, view.cluster());
    }

    public static Optional<Store> store(LocalNode.Standing standing) {
        return switch (standing) {
            case LocalNode.Standing.Leading(var store, _) -> Optional.of(store);
            case LocalNode.Standing.Following(var store, _) -> Optional.of(store);
            case LocalNode.Standing.Leaderless(var store) -> Optional.of(store);
            case LocalNode.Standing.NotMember _,
                    LocalNode.Standing.Locked _,
                    LocalNode.Standing.Worker _,
                    LocalNode.Standing.Starting _ ->
                    Optional.empty();
        };
    }

    private void swarm(JsonWriter json, Optional<Counts> counts, boolean warn) {
        LocalNode.Facts facts = local.facts();
        boolean leaderless = local.standing() instanceof LocalNode.Standing.Leaderless;
        json.object(o -> {
            o.text("NodeID", facts.id() == null ? "" : facts.id().value());
            o.text("NodeAddr", facts.address());
            o.text("LocalNodeState", Words.of(facts.state()));
            o.flag("ControlAvailable", facts.manager());
            o.text("Error", leaderless ? LeaderGate.leaderless().text() : facts.error());
            remotes(o, facts.managers());
            counts.ifPresent(c -> members(o, c));
            if (warn) {
                o.array("Warnings", List.of(TWO_MANAGERS), JsonWriter::value);
            }
        });
    }

    private static void remotes(JsonWriter o, List<LocalNode.RemoteManager> managers) {
        if (managers.isEmpty()) {
            o.nothing("RemoteManagers");
            return;
        }
        o.array(
                "RemoteManagers",
                managers,
                (w, each) ->
                        w.object(m -> {
                            m.text("NodeID", each.id().value());
                            m.text("Addr", each.address());
                        }));
    }

    private static void members(JsonWriter o, Counts counts) {
        o.number("Nodes", counts.nodes());
        o.number("Managers", counts.managers());
        Cluster cluster = counts.cluster();
        if (cluster != null) {
            o.object("Cluster", c -> SwarmJson.members(c, cluster, false));
        }
    }
}
