package belt.http.swarm.network;

import belt.core.json.JsonObject;
import belt.http.server.Exchange;
import belt.http.swarm.node.Filters;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The engine's events for one client, with the ids and the driver that the cluster's networks have everywhere else. For one thread.
public final class NetworkEvents {
    private static final String OF_STAND_IN = "\"type\":\"belt\"";

    private final Supplier<Map<String, String>> clusterIds;

    /// Also of stand-ins that are gone, for their last events.
    private final Map<String, String> ids = new HashMap<>();

    /// @param clusterIds as {@link NetworkFinder#clusterIds}
    public NetworkEvents(Supplier<Map<String, String>> clusterIds) {
        this.clusterIds = clusterIds;
    }

    /// The client's query for the engine: a filter by a cluster network's id also names its present stand-in.
    public String query(Exchange exchange) {
        learn();
        Filters filters = Filters.parse(exchange);
        if (ids.isEmpty() || !filters.has("network")) {
            return exchange.rawQuery();
        }
        List<String> networks =
                filters.all("network").stream()
                        .flatMap(each -> ContainerViews.withStandIns(each, ids))
                        .toList();
        return Stream.concat(
                        Stream.of(exchange.rawQuery().split("&", -1))
                                .filter(each -> !each.isEmpty() && !each.startsWith("filters=")),
                        Stream.of(
                                "filters="
                                        + NetworkFinder.encode(
                                                filters.replacing("network", networks).text())))
                .collect(Collectors.joining("&"));
    }

    public byte[] translated(byte[] line) throws IOException {
        String text = new String(line, StandardCharsets.UTF_8);
        JsonObject event = text.contains(OF_STAND_IN) ? JsonObject.parse(line) : JsonObject.empty();
        if (!event.text("Type").equals("network") || !event.has("Actor")) {
            return line;
        }
        String id = event.text("Actor", "ID");
        if (!ids.containsKey(id)) {
            learn();
        }
        return text.replace(OF_STAND_IN, "\"type\":\"overlay\"")
                .replace('"' + id + '"', '"' + ids.getOrDefault(id, id) + '"')
                .getBytes(StandardCharsets.UTF_8);
    }

    private void learn() {
        ids.putAll(clusterIds.get());
    }
}
