package belt.gateway;

import belt.core.json.JsonObject;
import belt.http.server.ApiVersion;
import belt.http.server.Exchange;
import belt.http.server.Permission;
import belt.http.server.Router;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// `GET /events`: those of all nodes as they happen, each with its node.
public final class EventsApi {
    private static final long BILLION = 1_000_000_000;

    private final Fleet fleet;
    private final Managers managers;

    public EventsApi(Fleet fleet, Managers managers) {
        this.fleet = fleet;
        this.managers = managers;
    }

    public void addTo(Router router) {
        router.on(Permission.READ, "GET", "/events", (exchange, _) -> answer(exchange));
    }

    private void answer(Exchange exchange) throws IOException, InterruptedException {
        Map<String, List<String>> parameters = Target.parameters(exchange.query());
        ListFilters filters = ListFilters.of(exchange.query());
        List<String> nodes = filters.take("node");
        parameters.remove("filters");
        Thread request = Thread.currentThread();
        exchange.whenClientGone(request::interrupt);
        Optional<Member> manager = managers.find(); // each manager has the cluster's events
        var lines = new ProgressLines(exchange.stream(200, "application/json"));
        fleet.all(member -> {
            Optional<String> own = filters.on(member);
            if (own.isPresent() && ListFilters.chosen(nodes, member)) {
                var query = new LinkedHashMap<>(parameters);
                if (!own.get().isEmpty()) {
                    query.put("filters", List.of(own.get()));
                }
                boolean clusterToo = manager.filter(member::equals).isPresent();
                follow(member, exchange.version(), query, clusterToo, lines);
            }
            return true;
        });
    }

    /// Continues where it was when the engine has been away.
    private void follow(
            Member member,
            ApiVersion version,
            Map<String, List<String>> query,
            boolean clusterToo,
            ProgressLines lines)
            throws IOException, InterruptedException {
        do {
            try {
                String target = member.target(version, "/events" + Target.query(query));
                member.engine()
                        .lines(
                                "GET",
                                target,
                                Map.of(),
                                null,
                                line -> {
                                    JsonObject event = JsonObject.parse(line);
                                    query.put("since", List.of(next(event)));
                                    if (clusterToo || !event.text("scope").equals("swarm")) {
                                        lines.write(withNode(event, member));
                                    }
                                });
            } catch (IOException e) {
                if (Thread.currentThread().isInterrupted()) {
                    throw e;
                }
            }
        } while (!query.containsKey("until") && fleet.awaitNextLook());
    }

    /// The moment after an event, as engines read it.
    private static String next(JsonObject event) {
        long nanos = event.number("timeNano") + 1;
        return "%d.%09d".formatted(nanos / BILLION, nanos % BILLION);
    }

    private static byte[] withNode(JsonObject event, Member member) {
        event.put(ContainersApi.node(member), "node");
        if (event.has("Actor")) {
            event.put(member.name(), "Actor", "Attributes", "node.name");
            event.put(member.ip(), "Actor", "Attributes", "node.ip");
        }
        String from = event.text("from");
        if (!from.isEmpty()) {
            event.put(from + " node:" + member.name(), "from");
        }
        return (event + "\n").getBytes(StandardCharsets.UTF_8);
    }
}
