package belt.engine.plugin;

import belt.core.BeltException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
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
    private static final ObjectMapper JSON = new ObjectMapper();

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
        ObjectNode answer;
        try {
            answer = call(method, JSON.readTree(body));
        } catch (BeltException e) {
            LOG.info("refused {} of the engine: {}", method, e.getMessage());
            answer = JsonNodeFactory.instance.objectNode().put("Err", e.getMessage());
        } catch (IOException e) {
            answer =
                    JsonNodeFactory.instance
                            .objectNode()
                            .put("Err", "invalid JSON: " + e.getMessage());
        }
        return answer.toString().getBytes(java.nio.charset.StandardCharsets.UTF_8);
    }

    private ObjectNode call(String method, JsonNode request) throws InterruptedException {
        ObjectNode answer = JsonNodeFactory.instance.objectNode();
        String network = request.path("NetworkID").asText();
        String endpoint = request.path("EndpointID").asText();
        switch (method) {
            case "Plugin.Activate" -> answer.putArray("Implements").add("NetworkDriver");
            case "NetworkDriver.GetCapabilities" ->
                    // "global" would make the engine require a key-value store
                    answer.put("Scope", "local").put("ConnectivityScope", "global");
            case "NetworkDriver.CreateNetwork" ->
                    networks.created(
                            network,
                            texts(request.path("Options").path("com.docker.network.generic")));
            case "NetworkDriver.DeleteNetwork" -> networks.deleted(network);
            case "NetworkDriver.CreateEndpoint" -> {
                String mac =
                        networks.attach(network, endpoint, addresses(request.path("Interface")));
                options.put(endpoint, texts(request.path("Options")));
                if (request.path("Interface").path("MacAddress").asText().isEmpty()) {
                    answer.putObject("Interface").put("MacAddress", mac);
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
            case "NetworkDriver.EndpointOperInfo" -> answer.putObject("Value");
            default -> LOG.debug("ignoring {} of the engine: nothing to do", method);
        }
        return answer;
    }

    private static void join(
            PluginNetworks.Interface link, Map<String, String> options, ObjectNode answer) {
        answer.putObject("InterfaceName")
                .put("SrcName", link.name())
                .put("DstPrefix", options.getOrDefault(PREFIX, "eth"));
        if (options.containsKey(NO_GATEWAY)) {
            answer.put("DisableGatewayService", true);
        }
        for (String gateway : link.gateways()) {
            answer.put(gateway.indexOf(':') < 0 ? "Gateway" : "GatewayIPv6", gateway);
        }
    }

    private static List<String> addresses(JsonNode link) {
        var addresses = new ArrayList<String>();
        for (String member : List.of("Address", "AddressIPv6")) {
            String address = link.path(member).asText();
            if (!address.isEmpty()) {
                addresses.add(address.replaceFirst("/.*", ""));
            }
        }
        return addresses;
    }

    private static Map<String, String> texts(JsonNode object) {
        var texts = new HashMap<String, String>();
        object.properties().forEach(each -> texts.put(each.getKey(), each.getValue().asText()));
        return texts;
    }
}
