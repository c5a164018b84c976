package belt.engine;

import belt.core.BeltException;
import belt.core.json.Json;
import belt.core.json.JsonObject;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The networks of one engine. Calls behave like those of {@link DockerEngine}.
public final class EngineNetworks {

    private final EngineApi api;

    EngineNetworks(EngineApi api) {
        this.api = api;
    }

    /// Creates a network.
    ///
    /// @return its id
    /// @throws BeltException.Conflict if the name is taken
    public String create(NewNetwork wanted) throws InterruptedException {
        return api.post("/networks/create", body(wanted)).text("Id");
    }

    static JsonObject body(NewNetwork wanted) {
        JsonObject body = JsonObject.empty();
        body.put(wanted.name(), "Name");
        body.put(true, "CheckDuplicate");
        body.put(wanted.driver(), "Driver");
        body.put(wanted.internal(), "Internal");
        body.put(wanted.ranges().stream().anyMatch(NewNetwork.Range::isIpv6), "EnableIPv6");
        if (!wanted.configFrom().isEmpty()) { // then the engine refuses everything else, labels too
            return body.put(wanted.configFrom(), "ConfigFrom", "Network");
        }
        body.put(wanted.labels(), "Labels");
        body.put(wanted.options(), "Options");
        body.put(List.of(), "IPAM", "Config");
        for (NewNetwork.Range range : wanted.ranges()) {
            var config = JsonObject.empty().put(range.subnet(), "Subnet");
            if (!range.gateway().isEmpty()) {
                config.put(range.gateway(), "Gateway");
            }
            body.add(config, "IPAM", "Config");
        }
        return body;
    }

    /// The networks with a label, by the label's value.
    ///
    /// @return the id of each
    public Map<String, String> byLabel(String label) throws InterruptedException {
        var found = new HashMap<String, String>();
        for (JsonObject each : withLabel(label)) {
            found.put(each.text("Labels", label), each.text("Id"));
        }
        return found;
    }

    /// The address ranges of the networks with a label, by their names.
    public Map<String, List<String>> rangesByLabel(String label) throws InterruptedException {
        var found = new HashMap<String, List<String>>();
        for (JsonObject each : withLabel(label)) {
            found.put(
                    each.text("Name"),
                    each.objects("IPAM", "Config").stream()
                            .map(range -> range.text("Subnet"))
                            .filter(subnet -> !subnet.isEmpty())
                            .toList());
        }
        return found;
    }

    private List<JsonObject> withLabel(String label) throws InterruptedException {
        String filters = Json.compact(Map.of("label", List.of(label)));
        return api.list("/networks?filters=" + EngineApi.encode(filters));
    }

    /// The id of the network with that name; empty if there is none.
    public Optional<String> find(String name) throws InterruptedException {
        try {
            return Optional.of(api.get("/networks/" + EngineApi.encode(name)).text("Id"));
        } catch (BeltException.NotFound e) {
            return Optional.empty();
        }
    }

    /// When the engine last started without running containers, which is when it creates the network `bridge` anew. Empty if that
    /// network is disabled.
    public Optional<Instant> findColdStart() throws InterruptedException {
        try {
            return Optional.of(Instant.parse(api.get("/networks/bridge").text("Created")));
        } catch (BeltException.NotFound e) {
            return Optional.empty();
        }
    }

    /// The address that `host-gateway` stands for by default: the gateway of the network `bridge`.
    public String hostGateway() throws InterruptedException {
        JsonObject range =
                api.get("/networks/bridge").objects("IPAM", "Config").stream()
                        .findFirst()
                        .orElseGet(JsonObject::empty);
        // Older engines omit the gateway until their first restart. It is the subnet's first host.
        String subnet = range.text("Subnet");
        return range.has("Gateway")
                ? range.text("Gateway")
                : subnet.replaceFirst("\\.0/\\d+$", ".1");
    }

    /// Removes a network; has no effect if it is gone.
    ///
    /// @throws BeltException.InvalidInput if containers are on it
    public void remove(String id) throws InterruptedException {
        try {
            api.delete("/networks/" + id);
        } catch (BeltException.NotFound e) {
            return; // gone already
        }
    }

    /// Connects a container to a network.
    public void connect(String container, NewContainer.Attachment attachment)
            throws InterruptedException {
        JsonObject body = JsonObject.empty();
        body.put(container, "Container");
        body.put(endpoint(attachment), "EndpointConfig");
        api.post("/networks/" + attachment.network() + "/connect", body);
    }

    /// Replaces all networks of a stopped container, including those that no longer exist.
    public void reconnect(String container, List<NewContainer.Attachment> attachments)
            throws InterruptedException {
        JsonObject connected =
                api.get("/containers/" + container + "/json").object("NetworkSettings", "Networks");
        for (String network : connected.names()) {
            api.post(
                    "/networks/" + EngineApi.encode(network) + "/disconnect",
                    JsonObject.empty().put(container, "Container").put(true, "Force"));
        }
        for (NewContainer.Attachment each : attachments) {
            connect(container, each);
        }
    }

    static JsonObject endpoint(NewContainer.Attachment attachment) {
        JsonObject endpoint = JsonObject.empty();
        if (!attachment.options().isEmpty()) {
            endpoint.put(attachment.options(), "DriverOpts");
        }
        endpoint.put(Map.of(), "IPAMConfig");
        for (String address : attachment.addresses()) {
            endpoint.put(
                    address,
                    "IPAMConfig",
                    address.indexOf(':') < 0 ? "IPv4Address" : "IPv6Address");
        }
        return endpoint;
    }
}
