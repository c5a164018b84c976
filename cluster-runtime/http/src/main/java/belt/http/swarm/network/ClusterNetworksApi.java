package belt.http.swarm.network;

import belt.core.BeltException;
import belt.core.json.JsonObject;
import belt.http.dto.AttachedContainerJson;
import belt.http.dto.NetworkJson;
import belt.http.json.JsonBodies;
import belt.http.server.Exchange;
import belt.http.server.Permission;
import belt.http.server.Router;
import belt.http.swarm.node.Filters;
import belt.http.swarm.node.LeaderGate;
import belt.http.swarm.node.LocalNode;
import belt.http.swarm.node.LogTime;
import belt.http.swarm.node.Lookup;
import belt.model.AttachedContainer;
import belt.model.Network;
import belt.spec.ApiError;
import belt.spec.json.JsonWriter;
import belt.store.NetworkUse;
import belt.store.Store;
import belt.store.View;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

/// `/belt/v1/networks`: the cluster's networks alone, from the leader, for nodes that add their engine's.
public final class ClusterNetworksApi {
    static final String PATH = "/belt/v1/networks";
    static final String ATTACH = PATH + "/attach";
    static final String DETACH = PATH + "/detach";

    private static final int BODY_LIMIT_BYTES = 1 << 20;

    private static final Set<String> FILTERS =
            Set.of("id", "name", "driver", "scope", "type", "label", "label!", "dangling", "until");

    private final LeaderGate gate;

    public ClusterNetworksApi(LeaderGate gate) {
        this.gate = gate;
    }

    public void addTo(Router router) {
        router.on(
                        Permission.READ,
                        "GET",
                        PATH,
                        gate.onLeader((exchange, _, cluster) ->
                                send(exchange, list(cluster.store(), exchange))))
                .on(
                        Permission.READ,
                        "GET",
                        PATH + "/{id}",
                        gate.onLeader((exchange, parts, cluster) ->
                                send(
                                        exchange,
                                        inspect(cluster.store(), exchange, parts.getFirst()))))
                .on(
                        Permission.DEPLOY,
                        "POST",
                        PATH + "/prune",
                        gate.onLeader(
                                (exchange, _, cluster) -> send(exchange, prune(cluster, exchange))))
                .on(
                        Permission.DEPLOY,
                        "POST",
                        ATTACH,
                        gate.onLeader((exchange, _, cluster) ->
                                send(exchange, attach(cluster, exchange.body(BODY_LIMIT_BYTES)))))
                .on(
                        Permission.DEPLOY,
                        "POST",
                        DETACH,
                        gate.onLeader((exchange, _, cluster) ->
                                send(exchange, detach(cluster, exchange.body(BODY_LIMIT_BYTES)))));
    }

    private static void send(Exchange exchange, Object answer) {
        exchange.send(200, "application/json", JsonBodies.document(answer));
    }

    /// The networks that match the request's filters.
    static Object list(Store store, Exchange exchange) throws IOException {
        Filters filters = Filters.parse(exchange, FILTERS);
        for (String type : filters.all("type")) {
            if (!type.equals("custom") && !type.equals("builtin")) {
                throw ApiError.badRequest("invalid filter: 'type'='" + type + "'");
            }
        }
        List<Network> found =
                store.read(view ->
                        view.networks().stream()
                                .filter(each -> matches(view, each, filters))
                                .sorted(Comparator.comparing(Network::id))
                                .toList());
        return json(out ->
                out.array(found, (o, each) -> NetworkJson.write(o, each, NetworkJson.Users.NONE)));
    }

    private static Object json(Consumer<JsonWriter> body) throws IOException {
        return Objects.requireNonNull(JsonObject.parseAny(JsonBodies.bytes(body)));
    }

    /// Names and ids match partially, as in Docker.
    private static boolean matches(View view, Network network, Filters filters) {
        return filters.any("id", network.id()::contains)
                && filters.any("name", network.spec().name()::contains)
                && filters.any("driver", network.spec().driver()::equals)
                && filters.any("scope", "swarm"::equals)
                && filters.any("type", "custom"::equals)
                && filters.labels("label", network.spec().labels())
                && (!filters.has("label!") || !filters.labels("label!", network.spec().labels()))
                && filters.any(
                        "dangling",
                        word ->
                                List.of("1", "true").contains(word)
                                        == NetworkUse.of(view, network).isEmpty())
                && filters.any("until", word -> !network.meta().createdAt().isAfter(until(word)));
    }

    /// A timestamp, or a duration before now, such as `1h30m`.
    private static Instant until(String word) {
        return word.matches("(\\d+h)?(\\d+m)?(\\d+s)?") && !word.isEmpty()
                ? Instant.now().minus(Duration.parse("PT" + word.toUpperCase(Locale.ROOT)))
                : LogTime.parse(word).orElse(Instant.MAX);
    }

    /// The network by id, name, or id prefix.
    ///
    /// @throws ApiError 404 if there is none
    static Object inspect(Store store, Exchange exchange, String name) throws IOException {
        boolean verbose = exchange.query().lenientFlag("verbose");
        record Found(Network network, NetworkJson.Users users) {}
        Found found =
                store.read(view -> {
                    Network network = Lookup.network(view, name);
                    return new Found(network, NetworkUsers.of(view, network, verbose));
                });
        return json(out -> NetworkJson.write(out, found.network(), found.users()));
    }

    /// Assigns addresses to a container.
    ///
    /// @param body an {@link AttachedContainerJson}, like the response
    static Object attach(LocalNode.Standing.Leading cluster, byte[] body) throws IOException {
        AttachedContainer wanted = AttachedContainerJson.read(JsonBodies.parse(body));
        AttachedContainer given = cluster.control().attachContainer(wanted);
        return json(out -> AttachedContainerJson.write(out, given));
    }

    /// Releases the addresses of containers.
    ///
    /// @param body `{"IDs": [...]}`, the ids of their attachments
    static Object detach(LocalNode.Standing.Leading cluster, byte[] body) {
        cluster.control().detachContainers(JsonBodies.parse(body).texts("IDs"));
        return Map.of();
    }

    /// Removes unused networks, except the ingress network.
    ///
    /// @return their names
    static Object prune(LocalNode.Standing.Leading cluster, Exchange exchange) {
        Filters filters = Filters.parse(exchange, Set.of("label", "label!", "until"));
        List<Network> unused =
                cluster.store()
                        .read(view ->
                                view.networks().stream()
                                        .filter(each -> !each.spec().ingress())
                                        .filter(each -> matches(view, each, filters))
                                        .filter(each -> NetworkUse.of(view, each).isEmpty())
                                        .toList());
        var removed = new ArrayList<String>();
        for (Network network : unused) {
            try {
                cluster.control().removeNetwork(network.id());
                removed.add(network.spec().name());
            } catch (BeltException.InvalidInput | BeltException.NotFound e) {
                // it is in use or removed meanwhile
            }
        }
        return removed;
    }
}
