package belt.http.swarm.network;

import belt.http.json.Json;
import belt.model.Network;
import belt.model.NetworkAttachment;
import belt.spec.ApiError;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The network settings in the body of `POST /containers/create`.
record NewContainer(Json.Obj body) {
    private static final Set<String> OF_THE_ENGINE =
            Set.of("", "default", "bridge", "host", "none");
    private static final String MODE = "NetworkMode";

    /// @return empty for malformed input: the engine reports the error more precisely
    static Optional<NewContainer> read(byte[] sent) {
        try {
            return Json.parse(sent) instanceof Json.Obj body
                    ? Optional.of(new NewContainer(body))
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /// The names that may refer to a cluster network.
    Set<String> networks() {
        var names = new LinkedHashSet<String>();
        names.add(mode());
        if (body.members().get("NetworkingConfig") instanceof Json.Obj(var config)
                && config.get("EndpointsConfig") instanceof Json.Obj(var endpoints)) {
            names.addAll(endpoints.keySet());
        }
        names.removeIf(each -> OF_THE_ENGINE.contains(each) || each.startsWith("container:"));
        return names;
    }

    private String mode() {
        return body.members().get("HostConfig") instanceof Json.Obj(var host)
                        && host.get(MODE) instanceof Json.Text(var mode)
                ? mode
                : "";
    }

    /// The endpoint settings for a network.
    ///
    /// @param names by which the body refers to the network
    EndpointSettings endpoint(Set<String> names) {
        Json.Obj endpoints = endpoints();
        return EndpointSettings.of(
                names.stream()
                        .map(endpoints.members()::get)
                        .filter(Json.Obj.class::isInstance)
                        .findFirst()
                        .orElse(null));
    }

    /// Replaces the cluster's network by the engine's.
    ///
    /// @param names by which the body refers to the network
    /// @param engineId the engine's id of its own network for it
    void join(Set<String> names, Network network, String engineId, NetworkAttachment given) {
        Json.Obj settled = endpoint(names).settled(given);
        Json.Obj endpoints = endpoints();
        endpoints.members().keySet().removeAll(names);
        endpoints.members().put(engineId, settled);
        Json.Obj host = member(body, "HostConfig");
        if (names.contains(mode())) {
            host.members().put(MODE, new Json.Text(engineId));
        }
        resolveAt(host, network);
    }

    /// The engine's resolver forwards unknown names to the network's gateway, where beltd serves them.
    private static void resolveAt(Json.Obj host, Network network) {
        var servers = new ArrayList<Json>();
        if (host.members().get("Dns") instanceof Json.Arr(var own)) {
            servers.addAll(own);
        }
        List<Json> gateways =
                network.subnets().stream()
                        .map(Network.Subnet::gateway)
                        .filter(each -> each.indexOf(':') < 0)
                        .limit(1)
                        .<Json>map(Json.Text::new)
                        .toList();
        servers.addAll(0, gateways);
        host.members().put("Dns", new Json.Arr(servers));
    }

    void label(String name, String value) {
        member(body, "Labels").members().put(name, new Json.Text(value));
    }

    private Json.Obj endpoints() {
        return member(member(body, "NetworkingConfig"), "EndpointsConfig");
    }

    private static Json.Obj member(Json.Obj parent, String name) {
        Json present = parent.members().get(name);
        if (present instanceof Json.Obj object) {
            return object;
        }
        if (present != null && !(present instanceof Json.Null)) {
            throw ApiError.badRequest(name + " must be an object");
        }
        var fresh = new Json.Obj(Map.of());
        parent.members().put(name, fresh);
        return fresh;
    }
}
