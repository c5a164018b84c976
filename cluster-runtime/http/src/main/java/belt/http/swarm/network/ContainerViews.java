package belt.http.swarm.network;

import belt.core.json.JsonObject;
import belt.http.json.JsonBodies;
import belt.http.relay.Engine;
import belt.http.relay.EngineForClient;
import belt.http.server.ApiHandler;
import belt.http.server.Exchange;
import belt.http.server.Permission;
import belt.http.server.Router;
import belt.http.swarm.node.Filters;
import belt.spec.ApiError;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Lists and inspects containers as a node of a swarm does. The engine knows neither the ids of the cluster's networks nor that some of
/// its containers are tasks.
public record ContainerViews(NetworkFinder finder, Engine engine, ApiHandler passThrough) {
    private static final String IS_TASK = "is-task";
    private static final String TASK_LABEL = "com.docker.swarm.task.id";

    public void addTo(Router router) {
        router.on(Permission.READ, "GET", "/containers/json", (exchange, _) -> list(exchange))
                .on(
                        Permission.READ,
                        "GET",
                        "/containers/{id}/json",
                        (exchange, _) -> inspect(exchange));
    }

    private void inspect(Exchange exchange) throws IOException, InterruptedException {
        Map<String, String> ids = clusterIds();
        if (ids.isEmpty()) {
            passThrough.answer(exchange);
            return;
        }
        Engine.Answer answer = ask(exchange, exchange.rawQuery());
        exchange.send(
                answer.status(),
                "application/json",
                answer.status() == 200
                        ? JsonBodies.document(withClusterIds(answer.json(), ids))
                        : answer.bytes());
    }

    private void list(Exchange exchange) throws IOException, InterruptedException {
        Map<String, String> ids = clusterIds();
        if (ids.isEmpty() && !exchange.query().text("filters").contains(IS_TASK)) {
            passThrough.answer(exchange);
            return;
        }
        Filters filters = Filters.parse(exchange);
        Set<Boolean> tasks =
                filters.all(IS_TASK).stream()
                        .map(ContainerViews::isTrue)
                        .collect(Collectors.toSet());
        List<String> networks =
                filters.all("network").stream().flatMap(each -> withStandIns(each, ids)).toList();
        Filters translated = filters.replacing(IS_TASK, List.of()).replacing("network", networks);
        String given = exchange.query().text("limit");
        int limit = !tasks.isEmpty() && given.matches("[0-9]{1,9}") ? Integer.parseInt(given) : 0;
        Stream<String> others =
                Stream.of(exchange.rawQuery().split("&", -1))
                        .filter(each -> !each.isEmpty() && !each.startsWith("filters="))
                        // a limit counts what is left after the filter, and includes ended
                        // containers
                        .filter(each -> limit == 0 || !each.matches("(limit|all)=.*"));
        Engine.Answer answer =
                ask(
                        exchange,
                        Stream.concat(
                                        others,
                                        Stream.of(
                                                (limit == 0 ? "" : "all=1&")
                                                        + "filters="
                                                        + NetworkFinder.encode(translated.text())))
                                .collect(Collectors.joining("&")));
        if (answer.status() != 200) {
            exchange.send(answer.status(), "application/json", answer.bytes());
            return;
        }
        List<JsonObject> containers =
                answer.objects().stream()
                        .filter(each ->
                                tasks.isEmpty()
                                        || tasks.contains(
                                                !each.text("Labels", TASK_LABEL).isEmpty()))
                        .limit(limit == 0 ? Long.MAX_VALUE : limit)
                        .map(each -> withClusterIds(each, ids))
                        .toList();
        exchange.send(200, "application/json", JsonBodies.document(containers));
    }

    private Map<String, String> clusterIds() {
        return finder.isOutside() || !engine.isConfigured() ? Map.of() : finder.clusterIds();
    }

    private Engine.Answer ask(Exchange exchange, String query) throws IOException {
        exchange.mayBeSilent(); // sizes take long
        return engine.get(
                new EngineForClient(engine, exchange)
                        .versioned(exchange.path() + (query.isEmpty() ? "" : "?" + query)));
    }

    private static boolean isTrue(String value) {
        return switch (value) {
            case "true", "1" -> true;
            case "false", "0" -> false;
            default ->
                    throw ApiError.badRequest("invalid filter '" + IS_TASK + "=[" + value + "]'");
        };
    }

    /// A name or the beginning of an id, and the stand-ins of the cluster's networks whose ids begin so.
    static Stream<String> withStandIns(String network, Map<String, String> ids) {
        return Stream.concat(
                Stream.of(network),
                ids.entrySet().stream()
                        .filter(each -> !network.isEmpty() && each.getValue().startsWith(network))
                        .map(Map.Entry::getKey));
    }

    private static JsonObject withClusterIds(JsonObject container, Map<String, String> ids) {
        for (String network : container.object("NetworkSettings", "Networks").names()) {
            replace(container, ids, "NetworkSettings", "Networks", network, "NetworkID");
        }
        replace(container, ids, "HostConfig", "NetworkMode");
        return container;
    }

    private static void replace(JsonObject container, Map<String, String> ids, String... path) {
        String id = ids.get(container.text(path));
        if (id != null) {
            container.put(id, path);
        }
    }
}
