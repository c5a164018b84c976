package belt.http.swarm.cluster;

import belt.core.Secret;
import belt.core.json.JsonObject;
import belt.http.dto.SwarmJson;
import belt.http.server.Exchange;
import belt.http.server.Router;
import belt.http.swarm.node.ClusterControl;
import belt.http.swarm.node.LeaderGate;
import belt.http.swarm.node.LocalNode;
import belt.http.swarm.node.Requests;
import belt.model.Availability;
import belt.model.Cluster;
import belt.model.ClusterSpec;
import belt.model.ManagerLock;
import belt.model.NodeId;
import belt.spec.ApiError;
import belt.spec.check.SwarmCheck;
import belt.spec.json.ClusterSpecJson;
import belt.spec.json.EchoMarkers;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// `/swarm`.
public final class SwarmApi {
    private final LeaderGate gate;
    private final LocalNode local;

    public SwarmApi(LeaderGate gate, LocalNode local) {
        this.gate = gate;
        this.local = local;
    }

    public void addTo(Router router) {
        router.on("GET", "/swarm", gate.onLeader(this::inspect))
                .on("POST", "/swarm/update", gate.onLeader(this::update))
                .on("GET", "/swarm/unlockkey", gate.onLeader(SwarmApi::unlockKey))
                .on("POST", "/swarm/unlock", (exchange, _) -> unlock(exchange))
                .on("POST", "/swarm/init", (exchange, _) -> init(exchange))
                .on("POST", "/swarm/join", (exchange, _) -> join(exchange))
                .on("POST", "/swarm/leave", (exchange, _) -> leave(exchange));
    }

    private static Cluster cluster(LocalNode.Standing.Leading leading) {
        return leading.store()
                .read(view -> Optional.ofNullable(view.cluster()))
                .orElseThrow(LeaderGate::leaderless);
    }

    private void inspect(
            Exchange exchange, List<String> parts, LocalNode.Standing.Leading leading) {
        Cluster cluster = cluster(leading);
        exchange.json(200, json -> json.object(o -> SwarmJson.members(o, cluster, true)));
    }

    private void update(Exchange exchange, List<String> parts, LocalNode.Standing.Leading leading)
            throws IOException, InterruptedException {
        long version = Requests.version(exchange, "swarm");
        JsonObject body = Requests.body(exchange);
        var rotation =
                new ClusterControl.Rotation(
                        exchange.query().strictFlag("rotateWorkerToken"),
                        exchange.query().strictFlag("rotateManagerToken"),
                        exchange.query().strictFlag("rotateManagerUnlockKey"),
                        ClusterSpecJson.readSigningCa(body));
        ClusterSpec now = cluster(leading).spec();

        ClusterSpec sent = ClusterSpecJson.read(body, now);
        ClusterSpec wanted =
                sent.withLabels(EchoMarkers.afterUpdate(body, now.labels(), sent.labels()));
        SwarmCheck.check(wanted);
        if (rotation.unlockKey() && !wanted.autoLockManagers()) {
            throw ApiError.badRequest("cannot rotate because autolock is not turned on");
        }
        leading.control().updateCluster(version, wanted, rotation);
        exchange.empty(200);
    }

    private static void unlockKey(
            Exchange exchange, List<String> parts, LocalNode.Standing.Leading leading) {
        ManagerLock lock = cluster(leading).lock();
        String key = lock == null ? "" : lock.key().reveal();
        exchange.json(200, json -> json.object(o -> o.text("UnlockKey", key)));
    }

    private void unlock(Exchange exchange) throws IOException, InterruptedException {
        Secret key = Secret.of(Requests.body(exchange).text("UnlockKey"));
        if (local.facts().state() == LocalNode.State.INACTIVE) {
            throw ApiError.unavailable(LeaderGate.NOT_MEMBER);
        }
        exchange.mayBeSilent();
        local.unlock(key);
        exchange.empty(200);
    }

    private void init(Exchange exchange) throws IOException, InterruptedException {
        JsonObject body = Requests.body(exchange);
        boolean anew = body.flag("ForceNewCluster");
        if (!anew) {
            Requests.requireOutside(local);
        }
        SwarmCheck.checkDataPathPort(body.number("DataPathPort"));
        SwarmCheck.checkAddressPools(body.texts("DefaultAddrPool"), body.number("SubnetSize"));
        SwarmCheck.checkInitialCa(body.object("Spec").object("CAConfig"));
        ClusterSpec spec = ClusterSpecJson.read(body.objectIfAny("Spec"), ClusterSpec.DEFAULT);
        SwarmCheck.check(spec);
        exchange.mayBeSilent();
        NodeId id =
                local.init(
                        new LocalNode.InitRequest(
                                body.text("ListenAddr"),
                                body.text("AdvertiseAddr"),
                                body.text("DataPathAddr"),
                                Math.toIntExact(body.number("DataPathPort")),
                                body.texts("DefaultAddrPool"),
                                Math.toIntExact(body.number("SubnetSize")),
                                Math.clamp(body.number("BeltExpectedNodes"), 0, Integer.MAX_VALUE),
                                anew,
                                spec,
                                availability(body)));
        exchange.json(200, json -> json.value(id.value()));
    }

    private static Availability availability(JsonObject body) {
        return switch (body.text("Availability")) {
            case "", "active" -> Availability.ACTIVE;
            case "pause" -> Availability.PAUSE;
            case "drain" -> Availability.DRAIN;
            default ->
                    throw ApiError.badRequest(
                            "invalid Availability: \"" + body.text("Availability") + "\"");
        };
    }

    private void join(Exchange exchange) throws IOException, InterruptedException {
        JsonObject body = Requests.body(exchange);
        Requests.requireOutside(local);
        List<String> remotes = body.texts("RemoteAddrs");
        if (remotes.isEmpty()) {
            throw ApiError.badRequest("at least 1 RemoteAddr is required to join");
        }
        exchange.mayBeSilent();
        local.join(
                new LocalNode.JoinRequest(
                        body.text("ListenAddr"),
                        body.text("AdvertiseAddr"),
                        body.text("DataPathAddr"),
                        remotes,
                        Secret.of(body.text("JoinToken")),
                        availability(body)));
        exchange.empty(200);
    }

    private void leave(Exchange exchange) throws InterruptedException {
        boolean force = exchange.query().lenientFlag("force");
        if (local.facts().state() == LocalNode.State.INACTIVE) {
            throw ApiError.unavailable("This node is not part of a swarm");
        }
        if (!force) {
            switch (local.standing()) {
                case LocalNode.Standing.Leading(var store, var control) ->
                        throw LeaveTexts.refused(store, control.managers());
                case LocalNode.Standing.Following(var store, _) ->
                        throw LeaveTexts.refused(store, Map.of());
                case LocalNode.Standing.Locked _ ->
                        throw ApiError.unavailable(
                                "Swarm is encrypted and locked. Please unlock it first or use `--force`"
                                        + " to ignore this message.");
                case LocalNode.Standing.Leaderless _, LocalNode.Standing.Starting _ ->
                        throw LeaveTexts.notActive();
                case LocalNode.Standing.Worker _, LocalNode.Standing.NotMember _ -> {}
            }
        }
        exchange.mayBeSilent();
        local.leave(force);
        exchange.empty(200);
    }
}
