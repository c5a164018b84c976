package belt.gateway;

import belt.core.RandomId;
import belt.core.json.JsonObject;
import belt.http.server.Exchange;
import belt.http.server.Permission;
import belt.http.server.Router;
import belt.spec.ApiError;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// `/volumes`: each has its name behind that of its node. A new one is made on all nodes, or on the one in its name.
final class VolumesApi {
    private static final int BODY_LIMIT_BYTES = 1 << 20;

    private final Fleet fleet;
    private final ContainerFinder finder;

    VolumesApi(Fleet fleet, ContainerFinder finder) {
        this.fleet = fleet;
        this.finder = finder;
    }

    void addTo(Router router) {
        Permission read = Permission.READ;
        Permission deploy = Permission.DEPLOY;
        router.on(read, "GET", "/volumes", (exchange, _) -> list(exchange))
                .on(deploy, "POST", "/volumes/create", (exchange, _) -> create(exchange))
                .on(deploy, "POST", "/volumes/prune", (exchange, _) -> Merged.post(fleet, exchange))
                .on(read, "GET", "/volumes/{name...}", this::inspect)
                .on(deploy, "DELETE", "/volumes/{name...}", this::remove);
    }

    private void list(Exchange exchange) throws InterruptedException {
        ListFilters filters = ListFilters.of(exchange.query());
        List<String> nodes = filters.take("node");
        Fleet.Replies<JsonObject> replies =
                fleet.all(member -> {
                    Optional<String> own = filters.on(member);
                    if (own.isEmpty() || !ListFilters.chosen(nodes, member)) {
                        return JsonObject.empty();
                    }
                    Map<String, List<String>> query = new LinkedHashMap<>();
                    if (!own.get().isEmpty()) {
                        query.put("filters", List.of(own.get()));
                    }
                    String path = "/volumes" + Target.query(query);
                    return JsonObject.parse(member.get(member.target(exchange.version(), path)));
                });
        ContainerList.requireNoRefusal(replies);
        var volumes = new ArrayList<JsonObject>();
        var warnings = new ArrayList<String>();
        replies.done()
                .forEach((member, some) -> {
                    some.objects("Volumes").forEach(each -> volumes.add(named(each, member)));
                    warnings.addAll(some.texts("Warnings"));
                });
        JsonObject answer = JsonObject.empty().put(volumes, "Volumes").put(warnings, "Warnings");
        exchange.send(200, "application/json", answer.bytes());
    }

    private static JsonObject named(JsonObject volume, Member member) {
        return volume.put(member.name() + "/" + volume.text("Name"), "Name");
    }

    private void create(Exchange exchange) throws IOException, InterruptedException {
        JsonObject body = JsonObject.parse(exchange.body(BODY_LIMIT_BYTES));
        Optional<ContainerFinder.Place> one = finder.prefixed(body.text("Name"));
        one.ifPresent(place -> body.put(place.id(), "Name"));
        if (body.text("Name").isEmpty()) { // else each engine would make up another
            body.put(RandomId.next(), "Name");
        }
        List<Member> on = one.map(place -> List.of(place.member())).orElse(fleet.members());
        Fleet.Replies<byte[]> replies =
                fleet.all(
                        on,
                        member ->
                                member.ask(
                                        "POST",
                                        member.target(exchange.version(), "/volumes/create"),
                                        Map.of(),
                                        body.bytes()));
        if (replies.done().isEmpty()) {
            throw Merged.none(replies);
        }
        exchange.send(201, "application/json", replies.done().values().iterator().next());
    }

    private Map<Member, String> having(String name) throws InterruptedException {
        Optional<ContainerFinder.Place> one = finder.prefixed(name);
        if (one.isPresent()) {
            return Map.of(one.get().member(), one.get().id());
        }
        String path = "/volumes/" + Target.segment(name);
        Fleet.Replies<byte[]> replies = fleet.all(member -> member.get(path));
        if (replies.done().isEmpty()) {
            throw ApiError.notFound(
                    "get " + name + ": no such volume" + ContainerFinder.silent(replies));
        }
        var having = new LinkedHashMap<Member, String>();
        replies.done().keySet().forEach(member -> having.put(member, name));
        return having;
    }

    private void inspect(Exchange exchange, List<String> parts)
            throws IOException, InterruptedException {
        Map.Entry<Member, String> first = having(parts.getFirst()).entrySet().iterator().next();
        String path = "/volumes/" + Target.segment(first.getValue());
        Forwarding.to(first.getKey(), exchange, path, exchange.rawQuery());
    }

    /// Removes it from all nodes that have it.
    private void remove(Exchange exchange, List<String> parts) throws InterruptedException {
        Map<Member, String> having = having(parts.getFirst());
        String query = Target.raw(exchange.rawQuery());
        ImagesApi.requireAll(
                fleet.all(
                        List.copyOf(having.keySet()),
                        member -> {
                            String path =
                                    "/volumes/" + Target.segment(having.getOrDefault(member, ""));
                            return member.ask(
                                    "DELETE",
                                    member.target(exchange.version(), path + query),
                                    Map.of(),
                                    null);
                        }));
        exchange.empty(204);
    }
}
