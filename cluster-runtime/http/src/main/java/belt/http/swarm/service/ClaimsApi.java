package belt.http.swarm.service;

import belt.core.ClaimLabel;
import belt.core.json.JsonObject;
import belt.http.dto.VolumeJson;
import belt.http.server.Exchange;
import belt.http.server.Permission;
import belt.http.server.Router;
import belt.http.swarm.node.LeaderGate;
import belt.http.swarm.node.LocalNode;
import belt.http.swarm.node.Lookup;
import belt.http.swarm.node.Requests;
import belt.model.ClaimChange;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.NodeVolumes;
import belt.model.Service;
import belt.model.StoredResource;
import belt.model.VolumeClaim;
import belt.spec.ApiError;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;

/// Claims on volumes. The volumes themselves are each engine's own, at `/volumes`.
public final class ClaimsApi {
    private static final String PATH = "/belt/v1/claims";

    private final LeaderGate gate;

    public ClaimsApi(LeaderGate gate) {
        this.gate = gate;
    }

    public void addTo(Router router) {
        router.on(Permission.READ, "GET", PATH, gate.onLeader(ClaimsApi::list))
                .on(
                        Permission.READ,
                        "GET",
                        "/belt/v1/node-volumes",
                        gate.onLeader(ClaimsApi::reports))
                .on(
                        Permission.DEPLOY,
                        "GET",
                        "/belt/v1/node-volumes/live",
                        gate.onLeader(ClaimsApi::survey))
                .on(Permission.DEPLOY, "POST", PATH, gate.onLeader(ClaimsApi::putAll))
                .on(
                        Permission.DEPLOY,
                        "POST",
                        "/belt/v1/services/{id}/prefetch",
                        gate.onLeader(ClaimsApi::prefetch))
                .on(Permission.DEPLOY, "PUT", PATH + "/{volume}", gate.onLeader(ClaimsApi::put))
                .on(
                        Permission.DEPLOY,
                        "DELETE",
                        PATH + "/{volume}",
                        gate.onLeader(ClaimsApi::remove));
    }

    private static void list(
            Exchange exchange, List<String> parts, LocalNode.Standing.Leading leading)
            throws IOException {
        List<VolumeClaim> all = leading.store().read(view -> List.copyOf(view.claims()));
        exchange.longJson(200, json -> json.array(all, VolumeJson::writeClaim));
    }

    private static void reports(
            Exchange exchange, List<String> parts, LocalNode.Standing.Leading leading)
            throws IOException {
        List<StoredResource> all =
                leading.store().read(view -> List.copyOf(view.resources(NodeVolumes.KIND)));
        exchange.longJson(
                200,
                json ->
                        json.array(
                                all,
                                (w, each) ->
                                        w.object(o -> {
                                            o.text("NodeID", each.name());
                                            VolumeJson.writeVolumes(
                                                    o, NodeVolumes.KIND.decode(each));
                                        })));
    }

    private static void survey(
            Exchange exchange, List<String> parts, LocalNode.Standing.Leading leading)
            throws IOException, InterruptedException {
        Set<NodeId> nodes =
                exchange.query().all("node").stream().map(NodeId::new).collect(Collectors.toSet());
        exchange.mayBeSilent();
        String given = exchange.query().text("survey");
        long survey =
                given.matches("[0-9]{1,18}")
                        ? Long.parseLong(given)
                        : ThreadLocalRandom.current().nextLong(Long.MAX_VALUE);
        var answers = List.copyOf(leading.control().surveyVolumes(nodes, survey).entrySet());
        exchange.longJson(
                200,
                json ->
                        json.array(
                                answers,
                                (w, each) ->
                                        w.object(o -> {
                                            o.text("NodeID", each.getKey().value());
                                            VolumeJson.writeVolumes(o, each.getValue());
                                        })));
    }

    /// Brings the images of a service to the node that is about to get its claims.
    private static void prefetch(
            Exchange exchange, List<String> parts, LocalNode.Standing.Leading leading) {
        Service service = leading.store().read(view -> Lookup.service(view, parts.getFirst()));
        Node node = leading.store().read(view -> Lookup.node(view, exchange.query().text("node")));
        // A node without an engine has nothing to pull.
        boolean ready =
                !node.description().knowsRegistryImages()
                        || leading.control().prepareImages(node.id(), service.spec());
        exchange.json(200, json -> json.object(o -> o.flag("Ready", ready)));
    }

    private static void put(
            Exchange exchange, List<String> parts, LocalNode.Standing.Leading leading)
            throws IOException, InterruptedException {
        long version = Requests.version(exchange, "claim");
        commit(
                exchange,
                leading,
                List.of(change(leading, parts.getFirst(), version, Requests.body(exchange))));
    }

    private static void putAll(
            Exchange exchange, List<String> parts, LocalNode.Standing.Leading leading)
            throws IOException, InterruptedException {
        List<ClaimChange> changes =
                Requests.body(exchange).objects("Claims").stream()
                        .map(each ->
                                change(leading, each.text("Volume"), each.number("Version"), each))
                        .toList();
        if (changes.isEmpty()
                || changes.stream().map(ClaimChange::volume).distinct().count() < changes.size()) {
            throw ApiError.badRequest("Claims must list one or more volumes, each of them once");
        }
        commit(exchange, leading, changes);
    }

    static void requireName(String volume) {
        if (volume.contains("{") || !ClaimLabel.isClaimable(volume)) {
            throw ApiError.badRequest("'" + volume + "' is not a valid volume name");
        }
    }

    private static ClaimChange change(
            LocalNode.Standing.Leading leading, String volume, long version, JsonObject body) {
        requireName(volume);
        if (version < 0) {
            throw ApiError.badRequest("invalid claim version " + version);
        }
        if (body.flag("Moving")) {
            throw ApiError.badRequest(
                    "this version of belt is too old to move or restore volumes in this cluster: install the cluster's version");
        }
        Node node = leading.store().read(view -> Lookup.node(view, body.text("NodeID")));
        return new ClaimChange(
                volume, version, node.id(), VolumeJson.readIdentity(body), body.flag("Adopt"));
    }

    private static void commit(
            Exchange exchange, LocalNode.Standing.Leading leading, List<ClaimChange> changes) {
        long next = leading.control().putClaims(changes);
        exchange.json(200, json -> json.object(o -> o.number("Version", next)));
    }

    private static void remove(
            Exchange exchange, List<String> parts, LocalNode.Standing.Leading leading) {
        leading.control().removeClaim(parts.getFirst(), Requests.version(exchange, "claim"));
        exchange.empty(200);
    }
}
