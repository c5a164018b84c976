package belt.http.swarm.network;

import belt.http.json.Json;
import belt.model.NetworkAttachment;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A client's settings of a container on a network: the API's `EndpointSettings`.
record EndpointSettings(Map<String, Json> members) {
    private static final String IPAM = "IPAMConfig";
    private static final String ALIASES = "Aliases";

    EndpointSettings {
        members = new LinkedHashMap<>(members);
    }

    static EndpointSettings of(@Nullable Json sent) {
        return new EndpointSettings(sent instanceof Json.Obj(var members) ? members : Map.of());
    }

    /// The requested addresses; empty = any.
    List<String> addresses() {
        var addresses = new ArrayList<String>();
        if (members.get(IPAM) instanceof Json.Obj(var spec)) {
            for (String kind : List.of("IPv4Address", "IPv6Address")) {
                if (spec.get(kind) instanceof Json.Text(var address) && !address.isEmpty()) {
                    addresses.add(address);
                }
            }
        }
        return addresses;
    }

    List<String> aliases() {
        var aliases = new ArrayList<String>();
        if (members.get(ALIASES) instanceof Json.Arr(var all)) {
            for (Json each : all) {
                if (each instanceof Json.Text(var alias)) {
                    aliases.add(alias);
                }
            }
        }
        return aliases;
    }

    /// The settings for the engine: with the assigned addresses, and without aliases, which the engine's resolver would
    /// resolve only to containers of its own node.
    Json.Obj settled(NetworkAttachment given) {
        var addresses = new LinkedHashMap<String, Json>();
        for (String address : given.addresses()) {
            addresses.put(
                    address.indexOf(':') < 0 ? "IPv4Address" : "IPv6Address",
                    new Json.Text(address.replaceFirst("/.*", "")));
        }
        var settled = new LinkedHashMap<>(members);
        settled.remove(ALIASES);
        settled.remove("NetworkID"); // the cluster's, if a client copies a container
        settled.put(IPAM, new Json.Obj(addresses));
        return new Json.Obj(settled);
    }
}
