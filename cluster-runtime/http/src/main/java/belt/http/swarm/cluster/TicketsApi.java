package belt.http.swarm.cluster;

import belt.core.json.JsonObject;
import belt.http.server.Exchange;
import belt.http.server.Permission;
import belt.http.server.Router;
import belt.http.swarm.node.LeaderGate;
import belt.http.swarm.node.LocalNode;
import belt.http.swarm.node.Lookup;
import belt.http.swarm.node.Requests;
import belt.model.JoinTicket;
import belt.model.Membership;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.NodeSpec;
import belt.model.Role;
import belt.spec.ApiError;
import belt.spec.json.NodeSpecJson;
import belt.spec.json.Words;
import belt.store.View;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/// Join tickets, and the nodes that joined with one and wait for approval. The API only gets a ticket's digest: its
/// creator keeps the text.
public final class TicketsApi {
    /// A ticket is for machines that are being created, not for long-term use.
    private static final Duration MAX_VALIDITY = Duration.ofHours(24);

    private static final int MAX_NAMES = 1000;

    private final LeaderGate gate;
    private final InstantSource clock;

    public TicketsApi(LeaderGate gate, InstantSource clock) {
        this.gate = gate;
        this.clock = clock;
    }

    public void addTo(Router router) {
        router.on("PUT", "/belt/v1/tickets/{id}", gate.onLeader(this::put))
                .on("DELETE", "/belt/v1/tickets/{id}", gate.onLeader(TicketsApi::remove))
                .on(Permission.READ, "GET", "/belt/v1/waiting", gate.onLeader(TicketsApi::waiting))
                .on("POST", "/belt/v1/nodes/{id}/accept", gate.onLeader(TicketsApi::accept));
    }

    private void put(Exchange exchange, List<String> parts, LocalNode.Standing.Leading leading)
            throws IOException, InterruptedException {
        JsonObject body = Requests.body(exchange);
        String id = parts.getFirst();
        if (!id.matches("[0-9a-f]{64}")) {
            throw ApiError.badRequest("a ticket's ID must be the SHA-256 of its text, 64 digits");
        }
        List<String> names = body.texts("Names");
        if (names.isEmpty() || names.size() > MAX_NAMES) {
            throw ApiError.badRequest(
                    "a ticket must be for 1 to " + MAX_NAMES + " machines, not " + names.size());
        }
        long seconds = body.number("Seconds");
        if (seconds < 1 || seconds > MAX_VALIDITY.toSeconds()) {
            throw ApiError.badRequest(
                    "a ticket must be valid for 1 to "
                            + MAX_VALIDITY.toSeconds()
                            + " s, not "
                            + seconds);
        }
        var specs = new HashMap<String, NodeSpec>();
        for (JsonObject each : body.objects("Nodes")) {
            specs.put(each.text("Name"), NodeSpecJson.read(each.object("Spec")));
        }
        leading.control()
                .putTicket(
                        new JoinTicket(
                                id,
                                role(body),
                                body.text("Batch"),
                                names,
                                clock.instant().plusSeconds(seconds),
                                List.of(),
                                specs));
        exchange.empty(200);
    }

    private static Role role(JsonObject body) {
        return switch (body.text("Role")) {
            case "worker" -> Role.WORKER;
            case "manager" -> Role.MANAGER;
            default -> throw ApiError.badRequest("invalid role: '" + body.text("Role") + "'");
        };
    }

    private static void remove(
            Exchange exchange, List<String> parts, LocalNode.Standing.Leading leading) {
        leading.control().removeTicket(parts.getFirst());
        exchange.empty(200);
    }

    /// @param node the waiting node
    /// @param use how it joined; empty if its ticket was revoked since
    private record Waiting(Node node, Optional<JoinTicket.Use> use) {
        static List<Waiting> of(View view) {
            return view.nodes().stream()
                    .filter(node -> node.membership() == Membership.PENDING)
                    .map(node ->
                            new Waiting(
                                    node,
                                    view.tickets().stream()
                                            .flatMap(each -> each.useBy(node.id()).stream())
                                            .findFirst()))
                    .toList();
        }
    }

    private static void waiting(
            Exchange exchange, List<String> parts, LocalNode.Standing.Leading leading)
            throws IOException {
        List<Waiting> all = leading.store().read(Waiting::of);
        exchange.longJson(
                200,
                json ->
                        json.array(
                                all,
                                (w, each) ->
                                        w.object(o -> {
                                            Node node = each.node();
                                            o.text("ID", node.id().value());
                                            o.text("Name", node.description().hostname());
                                            o.text("Addr", node.status().address());
                                            o.text(
                                                    "From",
                                                    each.use()
                                                            .map(JoinTicket.Use::from)
                                                            .orElse(""));
                                            o.text(
                                                    "Key",
                                                    each.use().map(JoinTicket.Use::key).orElse(""));
                                            o.text("Since", node.meta().createdAt().toString());
                                            o.text("Membership", Words.of(node.membership()));
                                        })));
    }

    private static void accept(
            Exchange exchange, List<String> parts, LocalNode.Standing.Leading leading) {
        NodeId id = leading.store().read(view -> Lookup.node(view, parts.getFirst())).id();
        leading.control().acceptNode(id);
        exchange.empty(200);
    }
}
