package belt.http.swarm.network;

import belt.core.json.JsonObject;
import belt.http.relay.Engine;
import belt.http.server.Exchange;
import belt.http.swarm.node.LeaderGate;
import belt.http.swarm.node.LocalNode;
import belt.model.NetworkSpec;
import belt.spec.ApiError;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Distinguishes the cluster's networks from those of this node's engine. For a cluster network in use on a node, the
/// engine has a network of its own, the stand-in, with the label {@link #LABEL}.
public final class NetworkFinder {
    /// Label of a stand-in: the id of the cluster network.
    static final String LABEL = "belt.network";

    /// Label of the ingress network's stand-in. One without it is recognized by its name.
    private static final String INGRESS = "belt.network.ingress";

    static final Set<String> ON_EVERY_NODE = Set.of("bridge", "host", "none");

    private final LeaderGate gate;
    private final LocalNode local;
    private final Engine engine;

    public NetworkFinder(LeaderGate gate, LocalNode local, Engine engine) {
        this.gate = gate;
        this.local = local;
        this.engine = engine;
    }

    static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /// Nodes outside a cluster only have their engine's networks.
    boolean isOutside() {
        return local.standing() instanceof LocalNode.Standing.NotMember;
    }

    /// The cluster network with this name or id, as returned by the leader. An engine network takes precedence over one
    /// that only matches by id prefix.
    ///
    /// @param query with `?`, or empty
    Optional<JsonObject> find(String name, String query, Exchange exchange)
            throws IOException, InterruptedException {
        if (ON_EVERY_NODE.contains(name) || isOutside()) {
            return Optional.empty();
        }
        Optional<JsonObject> found;
        try {
            found =
                    gate.find(
                                    ClusterNetworksApi.PATH + "/" + encode(name) + query,
                                    store -> ClusterNetworksApi.inspect(store, exchange, name))
                            .map(value ->
                                    value instanceof Map<?, ?> map
                                            ? JsonObject.of(map)
                                            : JsonObject.empty());
        } catch (ApiError e) {
            if (e.status() == 404) {
                return Optional.empty();
            }
            throw e;
        }
        return found.filter(each ->
                each.text("Id").equals(name)
                        || each.text("Name").equalsIgnoreCase(name)
                        || engine.find("/networks/" + encode(name)).isEmpty());
    }

    /// The engine's stand-in for a cluster network.
    ///
    /// @param id the cluster network's
    Optional<JsonObject> standIn(String id) {
        String filter = "{\"label\":[\"" + LABEL + "=" + id + "\"]}";
        return engine.list("/networks?filters=" + encode(filter)).stream().findFirst();
    }

    /// The ids of all stand-ins, each with that of its cluster network.
    public Map<String, String> clusterIds() {
        var ids = new LinkedHashMap<String, String>();
        engine.list("/networks?filters=" + encode("{\"label\":[\"" + LABEL + "\"]}")).stream()
                .filter(each -> !each.text("Labels", LABEL).isEmpty())
                .forEach(each -> ids.put(each.text("Id"), each.text("Labels", LABEL)));
        return ids;
    }

    /// Whether the engine has a network with this name or id that is not a stand-in.
    boolean isOfEngine(String name) {
        return engine.find("/networks/" + encode(name))
                .filter(each -> each.text("Labels", LABEL).isEmpty())
                .isPresent();
    }

    Optional<JsonObject> standInNamed(String name) {
        return engine.find("/networks/" + encode(name))
                .filter(each -> !each.text("Labels", LABEL).isEmpty());
    }

    /// Whether this node cannot query the leader. It then knows the cluster's networks only from its stand-ins.
    boolean isWorker() {
        return local.standing() instanceof LocalNode.Standing.Worker;
    }

    /// The cluster network with this name or id, as far as a worker knows it.
    Optional<JsonObject> findOnWorker(String name) {
        return isWorker()
                ? standInNamed(name)
                        .or(() -> standIn(name).flatMap(each -> standInNamed(each.text("Id"))))
                        .map(NetworkFinder::asCluster)
                : Optional.empty();
    }

    /// The cluster network of a stand-in.
    static JsonObject asCluster(JsonObject standIn) {
        return JsonObject.of(standIn.members())
                .put(standIn.text("Labels", LABEL), "Id")
                .put("swarm", "Scope")
                .put(NetworkSpec.OVERLAY, "Driver")
                .put(
                        !standIn.text("Labels", INGRESS).isEmpty()
                                || standIn.text("Name").equals("ingress"),
                        "Ingress")
                .remove("Labels", LABEL)
                .remove("Labels", INGRESS);
    }
}
