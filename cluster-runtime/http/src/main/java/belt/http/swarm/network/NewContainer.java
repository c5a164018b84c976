package belt.http.swarm.network;

import belt.core.json.JsonObject;
import belt.http.json.JsonBodies;
import belt.model.Network;
import belt.model.NetworkAttachment;
import belt.spec.ApiError;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The network settings in the body of `POST /containers/create`.
record NewContainer(JsonObject body) {
    private static final Set<String> OF_THE_ENGINE =
            Set.of("", "default", "bridge", "host", "none");
    private static final String MODE = "NetworkMode";

    /// @return empty for malformed input: the engine reports the error more precisely
    static Optional<NewContainer> read(byte[] sent) {
        return JsonBodies.findObject(sent).map(NewContainer::new);
    }

    /// The names that may refer to a cluster network.
    Set<String> networks() {
        var names = new LinkedHashSet<String>();
        names.add(mode());
        names.addAll(body.object("NetworkingConfig", "EndpointsConfig").names());
        names.removeIf(each -> OF_THE_ENGINE.contains(each) || each.startsWith("container:"));
        return names;
    }

    private String mode() {
        return body.text("HostConfig", MODE);
    }

    /// The endpoint settings for a network.
    ///
    /// @param names by which the body refers to the network
    EndpointSettings endpoint(Set<String> names) {
        JsonObject endpoints = endpoints();
        return new EndpointSettings(
                names.stream()
                        .filter(endpoints::has)
                        .findFirst()
                        .map(endpoints::object)
                        .orElseGet(JsonObject::empty));
    }

    /// Replaces the cluster's network by the engine's.
    ///
    /// @param names by which the body refers to the network
    /// @param engineId the engine's id of its own network for it
    void join(Set<String> names, Network network, String engineId, NetworkAttachment given) {
        JsonObject settled = endpoint(names).settled(given);
        JsonObject endpoints = endpoints();
        endpoints.retain(
                endpoints.names().stream()
                        .filter(name -> !names.contains(name))
                        .toArray(String[]::new));
        body.put(endpoints.put(settled, engineId), "NetworkingConfig", "EndpointsConfig");
        JsonObject host = member(body, "HostConfig");
        if (names.contains(mode())) {
            host.put(engineId, MODE);
        }
        resolveAt(host, network);
        body.put(host, "HostConfig");
    }

    /// The engine's resolver forwards unknown names to the network's gateway, where beltd serves them.
    private static void resolveAt(JsonObject host, Network network) {
        var servers = new ArrayList<@Nullable Object>(host.list("Dns"));
        network.subnets().stream()
                .map(Network.Subnet::gateway)
                .filter(each -> each.indexOf(':') < 0)
                .findFirst()
                .ifPresent(servers::addFirst);
        host.put(servers, "Dns");
    }

    void label(String name, String value) {
        body.put(member(body, "Labels").put(value, name), "Labels");
    }

    private JsonObject endpoints() {
        return member(member(body, "NetworkingConfig"), "EndpointsConfig");
    }

    private static JsonObject member(JsonObject parent, String name) {
        if (parent.has(name) && !(parent.find(name) instanceof Map)) {
            throw ApiError.badRequest(name + " must be an object");
        }
        return parent.object(name);
    }
}
