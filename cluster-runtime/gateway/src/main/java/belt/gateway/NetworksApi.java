package belt.gateway;

import belt.core.json.JsonObject;
import belt.gateway.placement.Candidate;
import belt.gateway.placement.Need;
import belt.http.server.Exchange;
import belt.http.server.Permission;
import belt.http.server.Router;
import belt.spec.ApiError;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// `/networks`. One that all nodes share is listed once; one of a single node has its name behind the node's.
public final class NetworksApi {
    private static final int BODY_LIMIT_BYTES = 1 << 20;
    private static final String LOCAL = "local";

    private final Fleet fleet;
    private final ContainerFinder finder;
    private final Survey survey;
    private final Scheduler scheduler;
    private final Managers managers;

    public NetworksApi(
            Fleet fleet,
            ContainerFinder finder,
            Survey survey,
            Scheduler scheduler,
            Managers managers) {
        this.fleet = fleet;
        this.finder = finder;
        this.survey = survey;
        this.scheduler = scheduler;
        this.managers = managers;
    }

    public void addTo(Router router) {
        Permission read = Permission.READ;
        Permission admin = Permission.ADMIN;
        router.on(read, "GET", "/networks", (exchange, _) -> list(exchange))
                .on(admin, "POST", "/networks/create", (exchange, _) -> create(exchange))
                .on(admin, "POST", "/networks/prune", (exchange, _) -> Merged.post(fleet, exchange))
                .on(admin, "POST", "/networks/{name...}/connect", this::attach)
                .on(admin, "POST", "/networks/{name...}/disconnect", this::attach)
                .on(read, "GET", "/networks/{name...}", this::one)
                .on(admin, "DELETE", "/networks/{name...}", this::one);
    }

    private void list(Exchange exchange) throws InterruptedException {
        Map<String, List<String>> parameters = Target.parameters(exchange.query());
        ListFilters filters = ListFilters.of(exchange.query());
        List<String> nodes = filters.take("node");
        parameters.remove("filters");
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
                    String path = "/networks" + Target.query(query);
                    return JsonObject.parseList(
                            member.get(member.target(exchange.version(), path)));
                });
        ContainerList.requireNoRefusal(replies);
        var shared = new HashSet<String>();
        var networks = new ArrayList<JsonObject>();
        replies.done()
                .forEach((member, some) -> {
                    for (JsonObject network : some) {
                        if (network.text("Scope").equals(LOCAL)) {
                            String name = member.name() + "/" + network.text("Name");
                            networks.add(network.put(name, "Name"));
                        } else if (shared.add(network.text("Id"))) {
                            networks.add(network);
                        }
                    }
                });
        ContainerList.send(exchange, networks);
    }

    /// The node of a network, or one of those that share it.
    private ContainerFinder.Place require(String name) throws InterruptedException {
        Optional<ContainerFinder.Place> prefixed = finder.prefixed(name);
        if (prefixed.isPresent()) {
            return prefixed.get();
        }
        String path = "/networks/" + Target.segment(name);
        Fleet.Replies<JsonObject> replies = fleet.all(member -> JsonObject.parse(member.get(path)));
        var ids = new HashSet<String>();
        replies.done().values().forEach(each -> ids.add(each.text("Id")));
        if (ids.isEmpty()) {
            throw ApiError.notFound(
                    "network " + name + " not found" + ContainerFinder.silent(replies));
        }
        if (ids.size() > 1) {
            List<String> names =
                    replies.done().keySet().stream().map(each -> each.name() + "/" + name).toList();
            throw new ApiError(
                    409, "network " + name + " is ambiguous: use " + String.join(" or ", names));
        }
        return new ContainerFinder.Place(
                replies.done().keySet().iterator().next(), ids.iterator().next());
    }

    private void one(Exchange exchange, List<String> parts)
            throws IOException, InterruptedException {
        ContainerFinder.Place place = require(parts.getFirst());
        String path = "/networks/" + Target.segment(place.id());
        Forwarding.to(place.member(), exchange, path, exchange.rawQuery());
    }

    /// Connecting and disconnecting is up to the container's node.
    private void attach(Exchange exchange, List<String> parts)
            throws IOException, InterruptedException {
        JsonObject body = JsonObject.parse(exchange.body(BODY_LIMIT_BYTES));
        ContainerFinder.Place container = finder.require(body.text("Container"));
        String network =
                finder.prefixed(parts.getFirst())
                        .map(ContainerFinder.Place::id)
                        .orElse(parts.getFirst());
        String action = exchange.path().substring(exchange.path().lastIndexOf('/'));
        exchange.rewrite(exchange.path(), body.put(container.id(), "Container").bytes());
        Forwarding.to(
                container.member(),
                exchange,
                "/networks/" + Target.segment(network) + action,
                exchange.rawQuery());
    }

    /// In a cluster a network spans all nodes unless another driver is asked for. Other networks are made on one node; the
    /// containers that use them go there.
    private void create(Exchange exchange) throws IOException, InterruptedException {
        JsonObject body = JsonObject.parse(exchange.body(BODY_LIMIT_BYTES));
        Optional<Member> manager = managers.find();
        String driver = body.text("Driver");
        if (manager.isPresent() && (driver.isEmpty() || driver.equals("overlay"))) {
            body.put("overlay", "Driver").put(true, "Attachable");
            exchange.rewrite(exchange.path(), body.bytes());
            Forwarding.to(manager.get(), exchange, "/networks/create", exchange.rawQuery());
            return;
        }
        String name = body.text("Name");
        Optional<ContainerFinder.Place> chosen = finder.prefixed(name);
        Member member;
        if (chosen.isPresent()) {
            member = chosen.get().member();
            exchange.rewrite(exchange.path(), body.put(chosen.get().id(), "Name").bytes());
        } else {
            long lookedAtNanos = System.nanoTime();
            Map<Member, Candidate> nodes = survey.candidates(Need.NOTHING);
            Scheduler.Reservation reservation =
                    scheduler.reserve(Need.NOTHING, "", nodes, lookedAtNanos);
            reservation.cancel();
            member = reservation.member();
        }
        Forwarding.to(member, exchange, "/networks/create", exchange.rawQuery());
    }
}
