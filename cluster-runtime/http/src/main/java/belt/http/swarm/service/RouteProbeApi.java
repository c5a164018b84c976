package belt.http.swarm.service;

import belt.http.server.Exchange;
import belt.http.server.Permission;
import belt.http.server.Query;
import belt.http.server.Router;
import belt.http.swarm.node.LocalNode;
import belt.http.swarm.node.LocalTask;
import belt.model.TaskId;
import belt.model.route.BackendProtocol;
import belt.model.route.ProbeRequest;
import belt.model.route.ProxyLabels;
import belt.spec.ApiError;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// `GET /belt/v1/tasks/ID/route-probe?host=&path=&protocol=`: sends one request through a proxy task on this node. The response contains
/// only the proxy's status, and nothing from the backend.
public final class RouteProbeApi {
    private static final int TIMEOUT_MILLIS = 5_000;

    private final LocalNode local;

    public RouteProbeApi(LocalNode local) {
        this.local = local;
    }

    public void addTo(Router router) {
        router.on(Permission.READ, "GET", "/belt/v1/tasks/{id}/route-probe", this::probe);
    }

    private void probe(Exchange exchange, List<String> parts) throws InterruptedException {
        LocalTask proxy =
                local.findTask(new TaskId(parts.getFirst()))
                        .filter(task -> ProxyLabels.isProxy(task.spec().labels()))
                        .orElseThrow(() ->
                                new ApiError(
                                        409,
                                        "task "
                                                + parts.getFirst()
                                                + " is not a proxy on this node"));
        int status = send(proxy, request(exchange.query()));
        exchange.json(200, json -> json.object(o -> o.number("Status", status)));
    }

    private static ProbeRequest request(Query query) {
        try {
            return new ProbeRequest(
                    query.text("host"),
                    query.text("path"),
                    BackendProtocol.parse(query.text("protocol")));
        } catch (IllegalArgumentException e) {
            throw ApiError.badRequest("invalid route: " + e.getMessage());
        }
    }

    private static int send(LocalTask proxy, ProbeRequest request) throws InterruptedException {
        try (Socket socket = proxy.dialer().connect(ProxyLabels.PROBE_PORT)) {
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.getOutputStream().write(request.text().getBytes(StandardCharsets.US_ASCII));
            String line =
                    new String(
                            socket.getInputStream().readNBytes("HTTP/1.1 204".length()),
                            StandardCharsets.US_ASCII);
            return line.matches("HTTP/1\\.. \\d{3}")
                    ? Integer.parseInt(line.substring(line.length() - 3))
                    : 502;
        } catch (SocketTimeoutException _) {
            return 504;
        } catch (IOException e) {
            throw new ApiError(502, "cannot connect to the proxy: " + e.getMessage());
        }
    }
}
