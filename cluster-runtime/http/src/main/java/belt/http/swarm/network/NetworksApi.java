package belt.http.swarm.network;

import static belt.http.swarm.network.NetworkFinder.LABEL;
import static belt.http.swarm.network.NetworkFinder.ON_EVERY_NODE;
import static belt.http.swarm.network.NetworkFinder.encode;

import belt.core.json.JsonObject;
import belt.http.json.JsonBodies;
import belt.http.relay.Engine;
import belt.http.relay.EngineForClient;
import belt.http.server.ApiHandler;
import belt.http.server.Exchange;
import belt.http.server.Permission;
import belt.http.server.Router;
import belt.http.swarm.node.EnginePrune;
import belt.http.swarm.node.Filters;
import belt.http.swarm.node.LeaderGate;
import belt.http.swarm.node.LocalNode;
import belt.http.swarm.node.Lookup;
import belt.http.swarm.service.StackBackupJobs;
import belt.model.Network;
import belt.model.NetworkSpec;
import belt.spec.ApiError;
import belt.spec.check.NetworkCheck;
import belt.spec.json.JsonWriter;
import belt.spec.json.NetworkSpecJson;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// `/networks`: the cluster's, together with those of this node's engine. Clients see the cluster's networks instead of
/// the engine's stand-ins ({@link NetworkFinder}).
public final class NetworksApi {
    private static final int BODY_LIMIT_BYTES = 4 << 20;
    private static final Set<String> PRUNE_FILTERS = Set.of("label", "label!", "until");

    private final LeaderGate gate;
    private final LocalNode local;
    private final Engine engine;
    private final NetworkFinder finder;
    private final Attachments attachments;
    private final ApiHandler passThrough;

    public NetworksApi(
            LeaderGate gate,
            LocalNode local,
            Engine engine,
            NetworkFinder finder,
            Attachments attachments,
            ApiHandler passThrough) {
        this.gate = gate;
        this.local = local;
        this.engine = engine;
        this.finder = finder;
        this.attachments = attachments;
        this.passThrough = passThrough;
    }

    public void addTo(Router router) {
        router.on(Permission.READ, "GET", "/networks", (exchange, _) -> list(exchange))
                .on(Permission.DEPLOY, "POST", "/networks/create", this::create)
                .on(Permission.DEPLOY, "POST", "/networks/prune", (exchange, _) -> prune(exchange))
                .on(Permission.READ, "GET", "/networks/{id}", this::inspect)
                .on(Permission.DEPLOY, "DELETE", "/networks/{id}", this::remove);
    }

    private static String query(Exchange exchange) {
        return exchange.rawQuery().isEmpty() ? "" : "?" + exchange.rawQuery();
    }

    // ---- reading

    private void list(Exchange exchange) throws IOException, InterruptedException {
        if (finder.isOutside()) {
            passThrough.answer(exchange);
            return;
        }
        List<JsonObject> all = new ArrayList<>();
        Optional<Object> ours =
                gate.find(
                        ClusterNetworksApi.PATH + query(exchange),
                        store -> ClusterNetworksApi.list(store, exchange));
        ours.ifPresent(each -> all.addAll(JsonObject.objectsIn(each)));
        if (engine.isConfigured()) {
            Engine.Answer answer =
                    ask(
                            new EngineForClient(engine, exchange)
                                    .versioned("/networks" + query(exchange)));
            if (answer.status() >= 400 && answer.status() != 503) {
                exchange.send(answer.status(), "application/json", answer.bytes());
                return;
            }
            if (answer.status() == 200) {
                for (JsonObject each : answer.objects()) {
                    if (each.text("Labels", LABEL).isEmpty()) {
                        all.add(each);
                    } else if (finder.isWorker()) {
                        all.add(NetworkFinder.asCluster(each));
                    }
                }
            }
        }
        exchange.send(200, "application/json", JsonBodies.document(all));
    }

    /// If the engine does not respond, the cluster's networks are still shown.
    private Engine.Answer ask(String target) throws IOException {
        try {
            return engine.get(target);
        } catch (ApiError e) {
            return new Engine.Answer(e.status(), ByteBuffer.allocate(0));
        }
    }

    private void inspect(Exchange exchange, List<String> parts)
            throws IOException, InterruptedException {
        String name = parts.getFirst();
        String scope = exchange.query().text("scope");
        if (scope.equals("swarm") && ON_EVERY_NODE.contains(name)) {
            exchange.json(200, json -> onEveryNode(json, name));
            return;
        }
        Optional<JsonObject> ours =
                scope.equals("local")
                        ? Optional.empty()
                        : finder.find(name, query(exchange), exchange)
                                .or(() -> finder.findOnWorker(name));
        if (ours.isPresent()) {
            exchange.send(200, "application/json", JsonBodies.document(withContainers(ours.get())));
        } else if (scope.equals("swarm") && !finder.isOutside()) {
            throw notFound(name);
        } else {
            askEngine(exchange, name);
        }
    }

    private static ApiError notFound(String name) {
        return ApiError.notFound("network " + name + " not found");
    }

    /// Forwards a request for a network that is not the cluster's to the engine.
    private void askEngine(Exchange exchange, String name)
            throws IOException, InterruptedException {
        if (!engine.isConfigured() && !finder.isOutside()) {
            throw notFound(name);
        }
        passThrough.answer(exchange);
    }

    /// The containers of this node, which only its engine knows.
    private JsonObject withContainers(JsonObject network) {
        finder.standIn(network.text("Id"))
                .flatMap(each -> engine.find("/networks/" + encode(each.text("Id"))))
                .filter(own -> own.has("Containers"))
                .ifPresent(own -> network.put(own.object("Containers"), "Containers"));
        return network;
    }

    private static void onEveryNode(JsonWriter json, String name) {
        json.object(o -> {
            o.text("Name", name);
            o.text("Id", name); // the same on every node, unlike the engines' own ids
            o.text("Created", "0001-01-01T00:00:00Z");
            o.text("Scope", "swarm");
            o.text("Driver", name.equals("none") ? "null" : name);
        });
    }

    // ---- changing

    private void create(Exchange exchange, List<String> parts)
            throws IOException, InterruptedException {
        Optional<JsonObject> body = fields(exchange.body(BODY_LIMIT_BYTES));
        if (body.isPresent() && NetworkSpecJson.isForCluster(body.get())) {
            if (local.standing() instanceof LocalNode.Standing.Worker) {
                throw new ApiError(
                        403,
                        "Cannot create a multi-host network from a worker node. Please create the"
                                + " network from a manager node.");
            }
            gate.onLeader(NetworksApi::createHere).answer(exchange, parts);
            return;
        }
        String name = body.map(each -> each.text("Name")).orElse("");
        if (!name.isEmpty() && isNameOfCluster(name, exchange)) {
            throw new ApiError(409, "network with name " + name + " already exists");
        }
        passThrough.answer(exchange);
    }

    private boolean isNameOfCluster(String name, Exchange exchange)
            throws IOException, InterruptedException {
        return finder.find(name, "", exchange)
                .filter(each -> each.text("Name").equalsIgnoreCase(name))
                .isPresent();
    }

    private static Optional<JsonObject> fields(byte[] body) {
        try {
            return Optional.of(JsonBodies.parse(body));
        } catch (ApiError e) {
            return Optional.empty(); // the engine reports the error more precisely
        }
    }

    private static void createHere(
            Exchange exchange, List<String> parts, LocalNode.Standing.Leading cluster)
            throws IOException, InterruptedException {
        NetworkSpec spec = NetworkSpecJson.read(JsonBodies.parse(exchange.body(BODY_LIMIT_BYTES)));
        NetworkCheck.check(spec);
        Network network = cluster.control().createNetwork(spec);
        exchange.json(
                201,
                json ->
                        json.object(o -> {
                            o.text("Id", network.id());
                            o.text("Warning", NetworkCheck.warning(network));
                        }));
    }

    private void remove(Exchange exchange, List<String> parts)
            throws IOException, InterruptedException {
        boolean ours =
                finder.find(parts.getFirst(), "", exchange)
                        .or(() -> finder.findOnWorker(parts.getFirst()))
                        .isPresent();
        if (!ours) {
            // The stand-in of a removed network remains for a moment, and beltd removes it.
            if (!finder.isOutside() && finder.standInNamed(parts.getFirst()).isPresent()) {
                throw notFound(parts.getFirst());
            }
            askEngine(exchange, parts.getFirst());
            return;
        }
        giveBack();
        gate.onLeader(
                        (_, _, cluster) -> {
                            Network network =
                                    cluster.store()
                                            .read(view -> Lookup.network(view, parts.getFirst()));
                            if (network.id().equals(parts.getFirst())) {
                                StackBackupJobs.removeBefore(
                                        exchange, cluster, network.spec().labels());
                            }
                            cluster.control().removeNetwork(network.id());
                            exchange.empty(204);
                        })
                .answer(exchange, parts);
    }

    /// Releases the networks of containers that were just removed from this node.
    private void giveBack() throws InterruptedException {
        try {
            attachments.reconcile();
        } catch (IOException | ApiError e) {
            // the leader's state decides
        }
    }

    /// Excludes stand-ins from the engine's prune: beltd removes them once they are not needed.
    private void prune(Exchange exchange) throws IOException, InterruptedException {
        if (finder.isOutside()) {
            passThrough.answer(exchange);
            return;
        }
        List<Object> removed = new ArrayList<>();
        if (engine.isConfigured()) {
            removed.addAll(
                    new EnginePrune(engine, Filters.parse(exchange, PRUNE_FILTERS), Instant.now())
                            .networks(LABEL));
        }
        gate.ask(
                        "POST",
                        ClusterNetworksApi.PATH + "/prune" + query(exchange),
                        null,
                        cluster -> ClusterNetworksApi.prune(cluster, exchange))
                .ifPresent(
                        names -> removed.addAll(names instanceof List<?> list ? list : List.of()));
        exchange.send(
                200,
                "application/json",
                JsonBodies.document(
                        JsonObject.empty()
                                .put(removed.isEmpty() ? null : removed, "NetworksDeleted")));
    }
}
