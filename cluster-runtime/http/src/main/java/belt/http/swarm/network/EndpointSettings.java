package belt.http.swarm.network;

import belt.core.json.JsonObject;
import belt.model.NetworkAttachment;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// A client's settings of a container on a network: the API's `EndpointSettings`.
record EndpointSettings(JsonObject json) {
    private static final String IPAM = "IPAMConfig";
    private static final String ALIASES = "Aliases";

    /// The requested addresses; empty = any.
    List<String> addresses() {
        return Stream.of(json.text(IPAM, "IPv4Address"), json.text(IPAM, "IPv6Address"))
                .filter(address -> !address.isEmpty())
                .toList();
    }

    List<String> aliases() {
        return json.list(ALIASES).stream()
                .filter(String.class::isInstance)
                .map(String.class::cast)
                .toList();
    }

    /// The settings for the engine: with the assigned addresses, and without aliases, which the engine's resolver would
    /// resolve only to containers of its own node.
    JsonObject settled(NetworkAttachment given) {
        JsonObject settled =
                JsonObject.of(json.members())
                        .remove(ALIASES)
                        .remove("NetworkID") // the cluster's, if a client copies a container
                        .put(Map.of(), IPAM);
        for (String address : given.addresses()) {
            settled.put(
                    address.replaceFirst("/.*", ""),
                    IPAM,
                    address.indexOf(':') < 0 ? "IPv4Address" : "IPv6Address");
        }
        return settled;
    }
}
