package belt.engine.plugin;

import belt.core.BeltException;
import belt.core.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Handles an engine's calls to a remote network driver. The engine assigns addresses and moves interfaces into
/// containers; the driver creates the interfaces.
public final class NetworkPlugin {
    /// Where engines look for the driver named `belt`, without a restart.
    public static final String SOCKET = "/run/docker/plugins/belt.sock";

    public static final String DRIVER = "belt";
    public static final String CONTENT_TYPE = "application/vnd.docker.plugins.v1.1+json";

    /// An endpoint option: the prefix of the interface's name, to which the engine appends a number.
    public static final String PREFIX = "belt.interface-prefix";

    /// An endpoint option: another endpoint has the default route, so the engine must not add one of its own in the meantime.
    public static final String NO_GATEWAY = "belt.no-gateway";

    private static final Logger LOG = LoggerFactory.getLogger(NetworkPlugin.class);

    private final PluginNetworks networks;

    /// By endpoint, until it joins. The engine sends them only when it creates the endpoint.
    private final Map<String, Map<String, String>> options = new ConcurrentHashMap<>();

    public NetworkPlugin(PluginNetworks networks) {
        this.networks = networks;
    }

    /// Handles one call.
    ///
    /// @param method the request's path without its slash, such as `NetworkDriver.Join`
    /// @param body the request's JSON
    /// @return the response's JSON; an error has the member `Err`
    public byte[] answer(String method, byte[] body) throws InterruptedException {
        JsonObject answer;
        try {
            answer = call(method, body.length == 0 ? JsonObject.empty() : JsonObject.parse(body));
        } catch (BeltException e) {
            LOG.info("refused {} of the engine: {}", method, e.getMessage());
            answer = JsonObject.empty().put(e.getMessage(), "Err");
        } catch (IOException e) {
            answer = JsonObject.empty().put("invalid JSON: " + e.getMessage(), "Err");
        }
        return answer.bytes();
    }

    private JsonObject call(String method, JsonObject request) throws InterruptedException {
        JsonObject answer = JsonObject.empty();
        String network = request.text("NetworkID");
        String endpoint = request.text("EndpointID");
        switch (method) {
            case "Plugin.Activate" -> answer.add("NetworkDriver", "Implements");
            case "NetworkDriver.GetCapabilities" ->
                    // "global" would make the engine require a key-value store
                    answer.put("local", "Scope").put("global", "ConnectivityScope");
            case "NetworkDriver.CreateNetwork" ->
                    networks.created(
                            network, request.textMap("Options", "com.docker.network.generic"));
            case "NetworkDriver.DeleteNetwork" -> networks.deleted(network);
            case "NetworkDriver.CreateEndpoint" -> {
                String mac =
                        networks.attach(network, endpoint, addresses(request.object("Interface")));
                options.put(endpoint, request.textMap("Options"));
                if (request.text("Interface", "MacAddress").isEmpty()) {
                    answer.put(mac, "Interface", "MacAddress");
                }
            }
            case "NetworkDriver.Join" ->
                    join(
                            networks.interfaceOf(network, endpoint),
                            Objects.requireNonNullElse(options.remove(endpoint), Map.of()),
                            answer);
            case "NetworkDriver.DeleteEndpoint" -> {
                options.remove(endpoint);
                networks.detach(network, endpoint);
            }
            case "NetworkDriver.EndpointOperInfo" -> answer.put(Map.of(), "Value");
            default -> LOG.debug("ignoring {} of the engine: nothing to do", method);
        }
        return answer;
    }

    private static void join(
            PluginNetworks.Interface link, Map<String, String> options, JsonObject answer) {
        answer.put(link.name(), "InterfaceName", "SrcName")
                .put(options.getOrDefault(PREFIX, "eth"), "InterfaceName", "DstPrefix");
        if (options.containsKey(NO_GATEWAY)) {
            answer.put(true, "DisableGatewayService");
        }
        for (String gateway : link.gateways()) {
            answer.put(gateway, gateway.indexOf(':') < 0 ? "Gateway" : "GatewayIPv6");
        }
    }

    private static List<String> addresses(JsonObject link) {
        var addresses = new ArrayList<String>();
        for (String member : List.of("Address", "AddressIPv6")) {
            String address = link.text(member);
            if (!address.isEmpty()) {
                addresses.add(address.replaceFirst("/.*", ""));
            }
        }
        return addresses;
    }
}
