package belt.http.swarm.node;

import belt.core.json.JsonObject;
import belt.http.relay.SocketRelay;
import belt.http.server.Exchange;
import belt.http.server.Permission;
import belt.http.server.Router;
import belt.spec.ApiError;
import belt.store.Store;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/// `POST /belt/v1/relay/NODE`: a TCP connection from this manager to a node's API port, and to no other port. The client runs its own
/// TLS session inside it, so the node checks the client's certificate and role, and the manager lends none of its rights.
public final class NodeRelayApi {
    private static final int CONNECT_MILLIS = 3_000;

    private final LeaderGate gate;

    public NodeRelayApi(LeaderGate gate) {
        this.gate = gate;
    }

    public void addTo(Router router) {
        router.on(Permission.DEPLOY, "POST", "/belt/v1/relay/{node}", this::relay);
    }

    private void relay(Exchange exchange, List<String> parts)
            throws IOException, InterruptedException {
        if (!"tcp".equalsIgnoreCase(exchange.header("Upgrade"))
                || !(exchange.request().getConnectionMetaData().getLocalSocketAddress()
                        instanceof InetSocketAddress own)) {
            throw ApiError.badRequest("a relay needs a TLS connection and the header Upgrade: tcp");
        }
        String address = address(parts.getFirst());
        var socket = new Socket();
        try {
            socket.setKeepAlive(true);
            socket.connect(new InetSocketAddress(address, own.getPort()), CONNECT_MILLIS);
        } catch (IOException e) {
            socket.close();
            throw new ApiError(
                    502,
                    "cannot connect to port "
                            + own.getPort()
                            + " of "
                            + address
                            + ": "
                            + e.getMessage());
        }
        SocketRelay.upgrade(exchange, socket);
    }

    /// Asks the leader, because a node's status is not replicated.
    private String address(String node) throws IOException, InterruptedException {
        Object found =
                gate.ask(
                                "GET",
                                "/nodes/" + URLEncoder.encode(node, StandardCharsets.UTF_8),
                                null,
                                leading -> inspect(leading.store(), node))
                        .orElseThrow(() -> new ApiError(503, "only managers relay connections"));
        if (found instanceof Map<?, ?> details
                && JsonObject.of(details).find("Status", "Addr") instanceof String address
                && !address.isEmpty()) {
            return address;
        }
        throw new ApiError(409, "node " + node + " has no address");
    }

    /// The part of `GET /nodes/ID` that contains the address.
    private static Object inspect(Store store, String node) {
        String address = store.read(view -> Lookup.node(view, node).status().address());
        return Map.of("Status", Map.of("Addr", address));
    }
}
