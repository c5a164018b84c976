package belt.gateway;

import belt.core.json.JsonObject;
import belt.gateway.placement.Candidate;
import belt.gateway.placement.Expression;
import belt.gateway.placement.Need;
import belt.gateway.placement.Resources;
import belt.http.server.Exchange;
import belt.http.server.Permission;
import belt.http.server.Router;
import belt.spec.ApiError;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;

/// `/images` and `/build`: images are pulled, loaded, tagged and removed on all nodes, and built on one.
public final class ImagesApi {
    private static final String BUILD_ARGUMENTS = "buildargs";
    private static final String CONSTRAINT = "constraint:";

    private final Fleet fleet;
    private final Survey survey;
    private final Scheduler scheduler;

    public ImagesApi(Fleet fleet, Survey survey, Scheduler scheduler) {
        this.fleet = fleet;
        this.survey = survey;
        this.scheduler = scheduler;
    }

    public void addTo(Router router) {
        Permission read = Permission.READ;
        Permission deploy = Permission.DEPLOY;
        var broadcast = new ImageBroadcast(fleet);
        router.on(read, "GET", "/images/json", (exchange, _) -> list(exchange))
                .on(read, "GET", "/images/search", (exchange, _) -> any(exchange))
                .on(deploy, "GET", "/images/get", (exchange, _) -> save(exchange))
                .on(deploy, "POST", "/images/create", (exchange, _) -> broadcast.pull(exchange))
                .on(deploy, "POST", "/images/load", (exchange, _) -> broadcast.load(exchange))
                .on(deploy, "POST", "/images/prune", (exchange, _) -> Merged.post(fleet, exchange))
                .on(
                        read,
                        "GET",
                        "/images/{name...}/json",
                        (exchange, parts) -> one(exchange, parts, "json"))
                .on(
                        read,
                        "GET",
                        "/images/{name...}/history",
                        (exchange, parts) -> one(exchange, parts, "history"))
                .on(
                        deploy,
                        "GET",
                        "/images/{name...}/get",
                        (exchange, parts) -> one(exchange, parts, "get"))
                .on(
                        deploy,
                        "POST",
                        "/images/{name...}/push",
                        (exchange, parts) -> one(exchange, parts, "push"))
                .on(deploy, "POST", "/images/{name...}/tag", this::tag)
                .on(deploy, "DELETE", "/images/{name...}", this::remove)
                .on(deploy, "POST", "/build", (exchange, _) -> build(exchange))
                .on(deploy, "POST", "/build/prune", (exchange, _) -> Merged.post(fleet, exchange))
                .on(deploy, "POST", "/auth", (exchange, _) -> any(exchange))
                .on(read, "GET", "/distribution/{name...}/json", (exchange, _) -> any(exchange));
    }

    /// An image that several nodes have is listed once.
    private void list(Exchange exchange) throws InterruptedException {
        Map<String, List<String>> parameters = Target.parameters(exchange.query());
        ListFilters filters = ListFilters.of(exchange.query());
        List<String> nodes = filters.take("node");
        parameters.remove("filters");
        Fleet.Replies<List<JsonObject>> replies =
                fleet.all(member -> {
                    if (!ListFilters.chosen(nodes, member)) {
                        return List.of();
                    }
                    var query = new LinkedHashMap<>(parameters);
                    filters.on(member)
                            .filter(text -> !text.isEmpty())
                            .ifPresent(text -> query.put("filters", List.of(text)));
                    String path = "/images/json" + Target.query(query);
                    return JsonObject.parseList(
                            member.get(member.target(exchange.version(), path)));
                });
        ContainerList.requireNoRefusal(replies);
        var images = new LinkedHashMap<String, JsonObject>();
        for (List<JsonObject> some : replies.done().values()) {
            for (JsonObject image : some) {
                JsonObject known = images.putIfAbsent(image.text("Id"), image);
                if (known != null) {
                    for (String member : List.of("RepoTags", "RepoDigests")) {
                        JsonObject lists = JsonObject.empty().put(known.texts(member), member);
                        Merged.add(lists, JsonObject.empty().put(image.texts(member), member));
                        known.put(lists.texts(member), member);
                    }
                }
            }
        }
        var sorted = new ArrayList<>(images.values());
        sorted.sort(
                Comparator.<JsonObject>comparingLong(each -> each.number("Created")).reversed());
        ContainerList.send(exchange, sorted);
    }

    /// The nodes that have an image.
    private List<Member> having(String image) throws InterruptedException {
        String path = "/images/" + Target.image(image) + "/json";
        Fleet.Replies<byte[]> replies = fleet.all(member -> member.get(path));
        if (replies.done().isEmpty()) {
            throw ApiError.notFound("No such image: " + image + ContainerFinder.silent(replies));
        }
        return List.copyOf(replies.done().keySet());
    }

    private void one(Exchange exchange, List<String> parts, String action)
            throws IOException, InterruptedException {
        Member member = having(parts.getFirst()).getFirst();
        String path = "/images/" + Target.image(parts.getFirst()) + "/" + action;
        Forwarding.to(member, exchange, path, exchange.rawQuery());
    }

    /// `docker save` needs a node that has all the images.
    private void save(Exchange exchange) throws IOException, InterruptedException {
        List<String> names = exchange.query().all("names");
        List<Member> left = new ArrayList<>(fleet.members());
        for (String name : names) {
            left.retainAll(having(name));
        }
        if (left.isEmpty()) {
            throw ApiError.notFound("no node has all of " + String.join(", ", names));
        }
        Forwarding.to(left.getFirst(), exchange, "/images/get", exchange.rawQuery());
    }

    private void tag(Exchange exchange, List<String> parts)
            throws IOException, InterruptedException {
        String image = parts.getFirst();
        String path = "/images/" + Target.image(image) + "/tag" + Target.raw(exchange.rawQuery());
        requireAll(
                fleet.all(
                        having(image),
                        member ->
                                member.ask(
                                        "POST",
                                        member.target(exchange.version(), path),
                                        Map.of(),
                                        null)));
        exchange.empty(201);
    }

    private void remove(Exchange exchange, List<String> parts)
            throws IOException, InterruptedException {
        String image = parts.getFirst();
        String path = "/images/" + Target.image(image) + Target.raw(exchange.rawQuery());
        Fleet.Replies<byte[]> replies =
                fleet.all(
                        having(image),
                        member ->
                                member.ask(
                                        "DELETE",
                                        member.target(exchange.version(), path),
                                        Map.of(),
                                        null));
        requireAll(replies);
        var removed = new LinkedHashSet<JsonObject>();
        for (byte[] answer : replies.done().values()) {
            removed.addAll(JsonObject.parseList(answer));
        }
        ContainerList.send(exchange, List.copyOf(removed));
    }

    /// A part that failed must not look like success.
    static void requireAll(Fleet.Replies<?> replies) {
        if (!replies.failed().isEmpty()) {
            throw Merged.none(replies);
        }
    }

    private void any(Exchange exchange) throws IOException, InterruptedException {
        Member member =
                fleet.members().stream()
                        .filter(each -> each.trouble().isEmpty())
                        .findFirst()
                        .orElseThrow(() -> ApiError.unavailable("no node is responding"));
        Forwarding.to(member, exchange, exchange.path(), exchange.rawQuery());
    }

    /// Builds where a container with these conditions would run: `--build-arg constraint:node==node1`.
    private void build(Exchange exchange) throws IOException, InterruptedException {
        Map<String, List<String>> parameters = Target.parameters(exchange.query());
        if (exchange.query().text("version").equals("2")) {
            throw ApiError.badRequest(
                    "BuildKit needs a connection to a single node: set DOCKER_BUILDKIT=0, or use belt docker --host NODE build");
        }
        var constraints = new ArrayList<Expression>();
        JsonObject arguments = arguments(exchange.query().text(BUILD_ARGUMENTS));
        for (Map.Entry<String, String> each : arguments.textMap().entrySet()) {
            if (each.getKey().startsWith(CONSTRAINT)) {
                String text = each.getKey().substring(CONSTRAINT.length()) + "=" + each.getValue();
                try {
                    constraints.add(Expression.parse(text));
                } catch (IllegalArgumentException e) {
                    throw ApiError.badRequest("constraint: " + e.getMessage());
                }
                arguments.remove(each.getKey());
            }
        }
        if (!constraints.isEmpty()) {
            parameters.put(BUILD_ARGUMENTS, List.of(arguments.toString()));
        }
        var need =
                new Need(constraints, List.of(), Need.Companions.NONE, List.of(), Resources.NONE);
        long lookedAtNanos = System.nanoTime();
        Map<Member, Candidate> nodes = survey.candidates(need);
        Scheduler.Reservation reservation = scheduler.reserve(need, "", nodes, lookedAtNanos);
        try {
            String query = Target.query(parameters);
            Forwarding.to(
                    reservation.member(),
                    exchange,
                    "/build",
                    query.isEmpty() ? "" : query.substring(1));
        } finally {
            reservation.cancel();
        }
    }

    private static JsonObject arguments(String json) {
        try {
            return json.isEmpty()
                    ? JsonObject.empty()
                    : JsonObject.parse(json.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw ApiError.badRequest("buildargs is not valid JSON: " + json);
        }
    }
}
