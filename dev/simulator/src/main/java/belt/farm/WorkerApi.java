package belt.farm;

import belt.core.Secret;
import belt.core.json.JsonObject;
import belt.daemon.membership.ClusterNode;
import belt.farm.HttpConnection.Request;
import belt.farm.HttpConnection.Response;
import belt.http.swarm.node.LocalNode;
import belt.model.Availability;
import belt.pki.NodeIdentity;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/// The routes of a worker's API that commands for many nodes use. Diagnoses report a healthy node.
record WorkerApi(ClusterNode node, SimulatedRuntime runtime) implements HttpConnection.Handler {
    @Override
    public Response respond(Request request) throws IOException, InterruptedException {
        URI target = request.target();
        for (String seconds :
                target.getPath().endsWith("/work")
                        ? List.<String>of()
                        : parameters(target, "seconds")) {
            Thread.sleep(Duration.ofSeconds(Long.parseLong(seconds))); // the duration of a probe
        }
        return switch (target.getPath().replaceAll("^/v1\\.\\d+|(?<=/requests)/.*", "")) {
            case "/_ping" ->
                    new Response(
                            200,
                            "Swarm: %s\r\nBelt-Version: %s\r\n"
                                    .formatted(
                                            id().isEmpty() ? "inactive" : "active/worker",
                                            runtime.version()),
                            "OK");
            case "/version" -> Response.ok(Map.of("Version", SimulatedRuntime.ENGINE_VERSION));
            case "/belt/v1/node" -> Response.ok(info());
            case "/belt/v1/diagnosis" -> Response.ok(networkFacts());
            case "/belt/v1/diagnosis/probe" -> Response.ok(paths(target));
            case "/belt/v1/diagnosis/ways",
                    "/belt/v1/diagnosis/requests",
                    "/belt/v1/diagnosis/work",
                    "/belt/v1/diagnosis/drops" ->
                    Response.ok(Map.of());
            case "/metrics" -> new Response(200, "", metrics());
            case "/belt/v1/volume-copies" -> Response.ok(Map.of("Copies", List.of()));
            case "/belt/v1/raft", "/belt/v1/logs" -> Response.ok(Map.of());
            case "/containers/json" -> Response.ok(List.of());
            case "/swarm/join" -> join(request.body());
            default -> {
                System.err.println(
                        runtime.hostname()
                                + ": "
                                + request.method()
                                + " "
                                + target
                                + " is not simulated");
                yield new Response(404, "", Map.of("message", "page not found"));
            }
        };
    }

    private String metrics() {
        long end =
                node.apiTls()
                        .current()
                        .credentials()
                        .certificate()
                        .getNotAfter()
                        .toInstant()
                        .getEpochSecond();
        return "belt_api_certificate_expiry_timestamp_seconds " + end + "\n";
    }

    private String id() {
        return node.identity().find().map(NodeIdentity::nodeId).orElse("");
    }

    private Map<String, Object> info() {
        String id = id();
        return Map.of(
                "Version",
                runtime.version(),
                "NodeID",
                id,
                "Addr",
                runtime.addresses().dataPath(),
                "State",
                id.isEmpty() ? "inactive" : "active",
                "Role",
                id.isEmpty() ? "" : "worker");
    }

    /// A separate site without tunnels keeps the real managers from probing simulated workers.
    private Map<String, Object> networkFacts() {
        String address = runtime.addresses().dataPath();
        return Map.of(
                "NodeID",
                id(),
                "DataPathAddr",
                address,
                "Time",
                System.currentTimeMillis(),
                "Port",
                4789,
                "MTU",
                SimulatedRuntime.MTU,
                "Site",
                "simulated",
                "Addresses",
                List.of(
                        Map.of(
                                "Device",
                                "eth1",
                                "Address",
                                address + "/20",
                                "MTU",
                                SimulatedRuntime.MTU)));
    }

    private static Map<String, Object> paths(URI target) {
        var peers = new ArrayList<Map<String, Object>>();
        for (String peer : parameters(target, "peer")) {
            int number = Integer.parseInt(peer.substring(0, peer.indexOf('@')));
            peers.add(
                    Map.of(
                            "Number",
                            number,
                            "Datagram",
                            true,
                            "Frame",
                            SimulatedRuntime.MTU,
                            "Echo",
                            true,
                            "Stream",
                            true,
                            "Sent",
                            100,
                            "Arrived",
                            100));
        }
        return Map.of("Tunnel", "open", "HearsDatagrams", true, "Peers", peers);
    }

    private static List<String> parameters(URI target, String name) {
        return Stream.of(Objects.requireNonNullElse(target.getQuery(), "").split("&"))
                .filter(each -> each.startsWith(name + "="))
                .map(each -> each.substring(name.length() + 1))
                .toList();
    }

    private Response join(String body) throws IOException, InterruptedException {
        JsonObject request = JsonObject.parse(body);
        if (!request.has("RemoteAddrs") || !(request.find("JoinToken") instanceof String token)) {
            return new Response(
                    400, "", Map.of("message", "the request has no token or no managers"));
        }
        node.entry()
                .join(
                        new LocalNode.JoinRequest(
                                "",
                                "",
                                "",
                                request.texts("RemoteAddrs"),
                                Secret.of(token),
                                Availability.ACTIVE));
        return Response.ok(Map.of());
    }
}
