package belt.http.relay;

import belt.core.json.JsonObject;
import belt.http.json.JsonBodies;
import belt.http.server.ApiVersion;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Engines before API 1.44 accept only one network when a container is created. The container is connected to the
/// others right after, before the client gets its response; if one connection fails, the container is removed again.
///
/// @param endpoints the networks, each with its `EndpointSettings`
record FurtherNetworks(Map<String, JsonObject> endpoints) {
    static final FurtherNetworks NONE = new FurtherNetworks(Map.of());

    FurtherNetworks {
        endpoints = new LinkedHashMap<>(endpoints);
    }

    /// Removes all networks but the container's first from the body of a create request.
    static FurtherNetworks takeFrom(JsonObject create) {
        JsonObject endpoints = create.object("NetworkingConfig", "EndpointsConfig");
        List<String> names = endpoints.names();
        if (names.size() < 2) {
            return NONE;
        }
        // A network that `NetworkMode` names is the first, and needs no endpoint.
        String mode = create.text("HostConfig", "NetworkMode");
        String first = mode.isEmpty() || mode.equals("default") ? names.getFirst() : mode;
        var further = new LinkedHashMap<String, JsonObject>();
        names.stream()
                .filter(name -> !name.equals(first))
                .forEach(name -> further.put(name, endpoints.object(name)));
        create.put(endpoints.retain(first), "NetworkingConfig", "EndpointsConfig");
        return new FurtherNetworks(further);
    }

    boolean isEmpty() {
        return endpoints.isEmpty();
    }

    /// Creates the container and connects it.
    ///
    /// @param target path and query of the create request
    /// @return the engine's response to the create request, or its error for a network
    Engine.Answer create(Engine engine, ApiVersion version, String target, ByteBuffer body)
            throws IOException {
        Engine.Answer made = engine.ask("POST", target, body);
        if (made.status() != 201 || !(made.json().find("Id") instanceof String id)) {
            return made;
        }
        boolean joined = false;
        try {
            for (Map.Entry<String, JsonObject> network : endpoints.entrySet()) {
                Engine.Answer answered =
                        engine.ask(
                                "POST",
                                "/v" + version + "/networks/" + encode(network) + "/connect",
                                ByteBuffer.wrap(
                                        JsonBodies.document(connect(id, network.getValue()))));
                if (answered.status() >= 400) {
                    return answered;
                }
            }
            joined = true;
        } finally {
            if (!joined) {
                String container = "/v" + version + "/containers/" + id;
                engine.ask("DELETE", container + "?force=1&v=1", null);
            }
        }
        return made;
    }

    private static String encode(Map.Entry<String, JsonObject> network) {
        return URLEncoder.encode(network.getKey(), StandardCharsets.UTF_8).replace("+", "%20");
    }

    /// The request body that connects a container to a network.
    static JsonObject connect(String container, JsonObject endpoint) {
        return JsonObject.empty().put(container, "Container").put(endpoint, "EndpointConfig");
    }
}
