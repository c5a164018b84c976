package belt.gateway;

import belt.core.json.JsonObject;
import belt.http.server.ClientRights;
import belt.http.server.Exchange;
import belt.http.server.Permission;
import belt.http.server.Router;
import belt.spec.ApiError;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// `/containers` and `/exec`: everything about one container is passed on to its node.
public final class ContainersApi {
    private static final int BODY_LIMIT_BYTES = 1 << 20;
    private static final Set<String> SEEN = Set.of("logs", "stats", "changes");

    private final Fleet fleet;
    private final ContainerFinder finder;
    private final Survey survey;
    private final ContainerList list;
    private final NewContainers creation;

    public ContainersApi(Fleet fleet, ContainerFinder finder, Survey survey, Scheduler scheduler) {
        this.fleet = fleet;
        this.finder = finder;
        this.survey = survey;
        this.list = new ContainerList(fleet, finder);
        this.creation = new NewContainers(fleet, survey, scheduler, finder);
    }

    public void addTo(Router router) {
        Permission read = Permission.READ;
        Permission deploy = Permission.DEPLOY;
        router.on(read, "GET", "/containers/json", (exchange, _) -> list.answer(exchange))
                .on(
                        deploy,
                        "POST",
                        "/containers/create",
                        (exchange, _) -> creation.answer(exchange))
                .on(
                        deploy,
                        "POST",
                        "/containers/prune",
                        (exchange, _) -> Merged.post(fleet, exchange))
                .on(read, "GET", "/containers/{name...}/json", this::inspect)
                .on(deploy, "POST", "/containers/{name...}/exec", this::exec)
                .on(deploy, "GET", "/containers/{name...}/attach/ws", this::webSocket);
        SEEN.forEach(each ->
                router.on(
                        read,
                        "GET",
                        "/containers/{name...}/" + each,
                        (exchange, parts) -> pass(exchange, parts.getFirst(), "/" + each)));
        for (String method : List.of("GET", "HEAD", "POST", "PUT")) {
            router.on(
                    deploy,
                    method,
                    "/containers/{name...}/{action}",
                    (exchange, parts) ->
                            pass(exchange, parts.getFirst(), "/" + Target.segment(parts.get(1))));
        }
        router.on(
                        deploy,
                        "DELETE",
                        "/containers/{name...}",
                        (exchange, parts) -> pass(exchange, parts.getFirst(), ""))
                .on(deploy, "POST", "/commit", this::commit)
                .on(
                        read,
                        "GET",
                        "/exec/{id}/json",
                        (exchange, parts) -> inExec(exchange, parts, "json"))
                .on(
                        deploy,
                        "POST",
                        "/exec/{id}/{action}",
                        (exchange, parts) -> inExec(exchange, parts, parts.get(1)));
    }

    private void pass(Exchange exchange, String name, String action)
            throws IOException, InterruptedException {
        ContainerFinder.Place place = finder.require(name);
        if (action.equals("/update")) {
            survey.forget(place.id());
        }
        String path = "/containers/" + Target.segment(place.id()) + action;
        Forwarding.to(place.member(), exchange, path, exchange.rawQuery());
    }

    private void webSocket(Exchange exchange, List<String> parts)
            throws IOException, InterruptedException {
        pass(exchange, parts.getFirst(), "/attach/ws");
    }

    /// Adds the node, as classic Swarm did.
    private void inspect(Exchange exchange, List<String> parts) throws InterruptedException {
        ContainerFinder.Place place = finder.require(parts.getFirst());
        Member member = place.member();
        try {
            String path = "/containers/" + Target.segment(place.id()) + "/json";
            JsonObject container =
                    JsonObject.parse(
                            member.get(
                                    member.target(
                                            exchange.version(),
                                            path + Target.raw(exchange.rawQuery()))));
            container.put(node(member), "Node");
            exchange.send(200, "application/json", container.bytes());
        } catch (IOException e) {
            throw Forwarding.broken(member, e);
        }
    }

    /// A node in the answers about what is on it.
    static Map<String, Object> node(Member member) {
        return Map.of(
                "Name",
                member.name(),
                "ID",
                member.id(),
                "Addr",
                member.address().toString(),
                "IP",
                member.ip());
    }

    private void exec(Exchange exchange, List<String> parts)
            throws IOException, InterruptedException {
        ContainerFinder.Place place = finder.require(parts.getFirst());
        Member member = place.member();
        byte[] body = exchange.body(BODY_LIMIT_BYTES);
        try {
            String path = "/containers/" + Target.segment(place.id()) + "/exec";
            byte[] answer =
                    member.ask(
                            "POST",
                            member.target(exchange.version(), path),
                            Map.of(ClientRights.ROLE, ClientRights.role(exchange).toString()),
                            body);
            finder.remember(JsonObject.parse(answer).text("Id"), member);
            exchange.send(201, "application/json", answer);
        } catch (IOException e) {
            throw Forwarding.broken(member, e);
        }
    }

    private void inExec(Exchange exchange, List<String> parts, String action)
            throws IOException, InterruptedException {
        ContainerFinder.Place place = finder.requireExec(parts.getFirst());
        String path = "/exec/" + Target.segment(place.id()) + "/" + Target.segment(action);
        Forwarding.to(place.member(), exchange, path, exchange.rawQuery());
    }

    private void commit(Exchange exchange, List<String> parts)
            throws IOException, InterruptedException {
        Map<String, List<String>> parameters = Target.parameters(exchange.query());
        String container = exchange.query().text("container");
        if (container.isEmpty()) {
            throw ApiError.badRequest("the query specifies no container");
        }
        ContainerFinder.Place place = finder.require(container);
        parameters.put("container", List.of(place.id()));
        String query = Target.query(parameters);
        Forwarding.to(place.member(), exchange, "/commit", query.substring(1));
    }
}
