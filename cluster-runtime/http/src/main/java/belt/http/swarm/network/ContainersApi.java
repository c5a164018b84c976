package belt.http.swarm.network;

import belt.core.RandomId;
import belt.core.json.JsonObject;
import belt.http.json.JsonBodies;
import belt.http.relay.Engine;
import belt.http.server.ApiHandler;
import belt.http.server.Exchange;
import belt.http.server.Permission;
import belt.http.server.Router;
import belt.model.AttachedContainer;
import belt.model.Network;
import belt.model.NetworkAttachment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Connects containers without a service to the cluster's attachable networks: `docker run --network`,
/// `docker network connect` and `disconnect`. The leader assigns the addresses; the engine gets the request with its
/// own network and these addresses. All other container requests are handled by the engine.
public final class ContainersApi {
    private static final int BODY_LIMIT_BYTES = 8 << 20;

    private final NetworkFinder finder;
    private final Attachments attachments;
    private final ClusterNetworks networks;
    private final Engine engine;
    private final ApiHandler passThrough;

    public ContainersApi(
            NetworkFinder finder,
            Attachments attachments,
            ClusterNetworks networks,
            Engine engine,
            ApiHandler passThrough) {
        this.finder = finder;
        this.attachments = attachments;
        this.networks = networks;
        this.engine = engine;
        this.passThrough = passThrough;
    }

    public void addTo(Router router) {
        router.on(
                        Permission.DEPLOY,
                        "POST",
                        "/containers/create",
                        (exchange, _) -> create(exchange))
                .on(Permission.DEPLOY, "POST", "/networks/{id}/connect", this::connect)
                .on(Permission.DEPLOY, "POST", "/networks/{id}/disconnect", this::disconnect);
    }

    /// The cluster networks among the names.
    ///
    /// @return their ids, each with the names that refer to it
    private Map<String, Set<String>> ours(Set<String> names, Exchange exchange)
            throws IOException, InterruptedException {
        var ours = new LinkedHashMap<String, Set<String>>();
        for (String name : names) {
            Optional<String> found =
                    finder.isWorker()
                            ? onWorker(name)
                            : finder.find(name, "", exchange).map(network -> network.text("Id"));
            found.ifPresent(id -> ours.computeIfAbsent(id, _ -> new LinkedHashSet<>()).add(name));
        }
        return ours;
    }

    /// Networks of the engine take precedence: the leader need not be asked about them.
    private Optional<String> onWorker(String name) throws InterruptedException {
        Optional<WorkerNetworks> worker = networks.onWorker();
        if (worker.isEmpty() || finder.isOfEngine(name)) {
            return Optional.empty();
        }
        return worker.get().find(name).map(Network::id);
    }

    private void create(Exchange exchange) throws IOException, InterruptedException {
        Optional<NewContainer> container = NewContainer.read(exchange.body(BODY_LIMIT_BYTES));
        Map<String, Set<String>> ours =
                container.isEmpty() ? Map.of() : ours(container.get().networks(), exchange);
        if (ours.isEmpty()) {
            passThrough.answer(exchange);
            return;
        }
        String key = RandomId.next();
        String name = exchange.query().text("name").replaceFirst("^/", "");
        var given = new ArrayList<String>();
        attachments.joining(key);
        try {
            for (Map.Entry<String, Set<String>> each : ours.entrySet()) {
                EndpointSettings spec = container.get().endpoint(each.getValue());
                AttachedContainer attached =
                        attachments.attach(
                                key,
                                name.isEmpty() ? key : name,
                                spec.aliases(),
                                new NetworkAttachment(each.getKey(), spec.addresses()));
                given.add(attached.id());
                Network network = attachments.network(each.getKey());
                container
                        .get()
                        .join(
                                each.getValue(),
                                network,
                                networks.ensure(network),
                                attached.attachment());
            }
            container.get().label(Attachments.LABEL, key);
            exchange.rewrite(exchange.path(), JsonBodies.document(container.get().body()));
            passThrough.answer(exchange);
            if (exchange.status() == 201) {
                given.clear();
            }
        } finally {
            attachments.joined(key);
            attachments.detach(given);
        }
        attachments.reconcile(); // the engine has assigned a name by now
    }

    private record Joining(JsonObject body, JsonObject container) {
        String containerId() {
            return container.text("Id");
        }
    }

    /// Reads the container and network of a `connect` or `disconnect`.
    ///
    /// @return empty if only the engine is concerned
    private Optional<Joining> joining(Exchange exchange) throws IOException, InterruptedException {
        JsonObject body =
                JsonBodies.findObject(exchange.body(BODY_LIMIT_BYTES)).orElseGet(JsonObject::empty);
        String name = body.text("Container");
        if (name.isEmpty()) {
            return Optional.empty();
        }
        return engine.find("/containers/" + NetworkFinder.encode(name) + "/json")
                .map(container -> new Joining(body, container));
    }

    private void connect(Exchange exchange, List<String> parts)
            throws IOException, InterruptedException {
        Map<String, Set<String>> ours = ours(Set.of(parts.getFirst()), exchange);
        Optional<Joining> joining = ours.isEmpty() ? Optional.empty() : joining(exchange);
        if (joining.isEmpty()) {
            passThrough.answer(exchange);
            return;
        }
        String id = ours.keySet().iterator().next();
        JsonObject body = joining.get().body();
        EndpointSettings spec = new EndpointSettings(body.object("EndpointConfig"));
        String key = joining.get().containerId();
        boolean before = attachments.isKnown(Attachments.id(key, id));
        AttachedContainer attached =
                attachments.attach(
                        key,
                        joining.get().container().text("Name").replaceFirst("^/", ""),
                        spec.aliases(),
                        new NetworkAttachment(id, spec.addresses()));
        boolean connected = false;
        try {
            String engineId = networks.ensure(attachments.network(id));
            body.put(spec.settled(attached.attachment()), "EndpointConfig");
            exchange.rewrite("/networks/" + engineId + "/connect", JsonBodies.document(body));
            passThrough.answer(exchange);
            connected = exchange.status() < 400;
        } finally {
            if (!connected && !before) {
                attachments.detach(List.of(attached.id()));
            }
        }
    }

    private void disconnect(Exchange exchange, List<String> parts)
            throws IOException, InterruptedException {
        Map<String, Set<String>> ours = ours(Set.of(parts.getFirst()), exchange);
        Optional<Joining> joining = ours.isEmpty() ? Optional.empty() : joining(exchange);
        Optional<JsonObject> standIn = ours.keySet().stream().findFirst().flatMap(finder::standIn);
        if (joining.isEmpty() || standIn.isEmpty()) {
            passThrough.answer(exchange);
            return;
        }
        String id = ours.keySet().iterator().next();
        exchange.rewrite(
                "/networks/" + standIn.get().text("Id") + "/disconnect",
                JsonBodies.document(joining.get().body()));
        passThrough.answer(exchange);
        if (exchange.status() < 400) {
            String label = joining.get().container().text("Config", "Labels", Attachments.LABEL);
            attachments.detach(
                    List.of(
                            Attachments.id(joining.get().containerId(), id),
                            Attachments.id(label, id)));
        }
    }
}
