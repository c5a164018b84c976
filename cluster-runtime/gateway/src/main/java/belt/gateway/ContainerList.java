package belt.gateway;

import belt.core.json.Json;
import belt.core.json.JsonObject;
import belt.http.server.Exchange;
import belt.spec.ApiError;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// `GET /containers/json`: the containers of all nodes, the newest first, each name behind that of its node.
final class ContainerList {
    private final Fleet fleet;
    private final ContainerFinder finder;

    ContainerList(Fleet fleet, ContainerFinder finder) {
        this.fleet = fleet;
        this.finder = finder;
    }

    void answer(Exchange exchange) throws InterruptedException {
        Map<String, List<String>> parameters = Target.parameters(exchange.query());
        ListFilters filters = ListFilters.of(exchange.query());
        List<String> nodes = filters.take("node");
        Optional<Instant> before = created(exchange, filters, "before");
        Optional<Instant> since = created(exchange, filters, "since");
        if (before.isPresent() || since.isPresent()) {
            parameters.put("all", List.of("1")); // as engines do
        }
        parameters.keySet().removeAll(List.of("before", "since", "filters"));
        Fleet.Replies<List<JsonObject>> replies =
                fleet.all(member -> {
                    Optional<String> own = filters.on(member);
                    if (own.isEmpty() || !ListFilters.chosen(nodes, member)) {
                        return List.of();
                    }
                    var query = new LinkedHashMap<>(parameters);
                    if (!own.get().isEmpty()) {
                        query.put("filters", List.of(own.get()));
                    }
                    String path = "/containers/json" + Target.query(query);
                    return JsonObject.parseList(
                            member.get(member.target(exchange.version(), path)));
                });
        requireNoRefusal(replies);
        var all = new ArrayList<JsonObject>();
        replies.done()
                .forEach((member, containers) -> {
                    String ip = containers.isEmpty() ? "" : member.ip();
                    for (JsonObject container : containers) {
                        Instant at = Instant.ofEpochSecond(container.number("Created"));
                        if (before.filter(limit -> !at.isBefore(limit)).isEmpty()
                                && since.filter(limit -> !at.isAfter(limit)).isEmpty()) {
                            finder.remember(container.text("Id"), member);
                            all.add(named(container, member.name(), ip));
                        }
                    }
                });
        all.sort(Comparator.<JsonObject>comparingLong(each -> each.number("Created")).reversed());
        String limit = exchange.query().text("limit");
        boolean limited = limit.matches("[1-9]\\d{0,8}") && Integer.parseInt(limit) < all.size();
        send(exchange, limited ? all.subList(0, Integer.parseInt(limit)) : all);
    }

    /// A wrong filter is one for every engine.
    static void requireNoRefusal(Fleet.Replies<?> replies) {
        if (replies.done().isEmpty()) {
            for (IOException problem : replies.failed().values()) {
                if (problem instanceof Member.Refusal refusal) {
                    throw new ApiError(refusal.status(), String.valueOf(refusal.getMessage()));
                }
            }
        }
    }

    static void send(Exchange exchange, List<JsonObject> documents) {
        List<Object> plain = new ArrayList<>();
        documents.forEach(each -> plain.add(each.members()));
        exchange.send(
                200,
                "application/json",
                (Json.compact(plain) + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /// The time of the container that a filter names: no engine knows those of the others.
    private Optional<Instant> created(Exchange exchange, ListFilters filters, String key)
            throws InterruptedException {
        List<String> named = filters.take(key);
        String reference = named.isEmpty() ? exchange.query().text(key) : named.getFirst();
        if (reference.isEmpty()) {
            return Optional.empty();
        }
        ContainerFinder.Place place = finder.require(reference);
        try {
            String path = "/containers/" + Target.segment(place.id()) + "/json";
            String created = JsonObject.parse(place.member().get(path)).text("Created");
            return Optional.of(Instant.ofEpochSecond(Instant.parse(created).getEpochSecond()));
        } catch (IOException e) {
            throw Forwarding.broken(place.member(), e);
        }
    }

    private static JsonObject named(JsonObject container, String node, String ip) {
        container.put(
                container.texts("Names").stream().map(name -> "/" + node + name).toList(), "Names");
        var ports = new ArrayList<JsonObject>();
        for (JsonObject port : container.objects("Ports")) {
            String address = port.text("IP");
            if (address.equals("0.0.0.0")) {
                port.put(ip, "IP");
            }
            if (!address.equals("::")) { // the same port once more
                ports.add(port);
            }
        }
        return container.put(ports, "Ports");
    }
}
