package belt.http;

import belt.core.LoopWork;
import belt.core.json.JsonObject;
import belt.http.json.JsonBodies;
import belt.http.relay.Engine;
import belt.http.relay.EnginePassThrough;
import belt.http.relay.EngineRights;
import belt.http.relay.ExecApi;
import belt.http.relay.HostAccessGuard;
import belt.http.relay.LeaderForwarder;
import belt.http.server.ApiHandler;
import belt.http.server.ApiVersion;
import belt.http.server.ClientRights;
import belt.http.server.Exchange;
import belt.http.server.FollowerBudget;
import belt.http.server.Permission;
import belt.http.server.Router;
import belt.http.swarm.SwarmRoutes;
import belt.http.swarm.log.LogSource;
import belt.http.swarm.network.ClusterNetworks;
import belt.http.swarm.node.LocalNode;
import belt.http.swarm.node.OwnInfo;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.function.Consumer;

/// The Docker Engine API of one node: the cluster's part and `/belt/v1` are served here, all else by the engine.
public final class DockerApi {
    private static final byte[] OK = "OK".getBytes(StandardCharsets.UTF_8);

    private final Engine engine;
    private final String beltVersion;
    private final LocalNode local;
    private final FollowerBudget followers = new FollowerBudget();
    private final ApiHandler passThrough;
    private final ClientRights rights;

    private DockerApi(Engine engine, String beltVersion, LocalNode local, InstantSource clock) {
        this.engine = engine;
        this.beltVersion = beltVersion;
        this.local = local;
        this.passThrough = new EnginePassThrough(engine, followers);
        this.rights = new ClientRights(local::isRevoked, clock);
    }

    /// The complete API of a node without cluster networks for its own containers.
    public static Router of(
            Engine engine,
            LocalNode local,
            LogSource logs,
            LeaderForwarder forwarder,
            OwnInfo own,
            InstantSource clock) {
        return of(engine, local, logs, forwarder, own, clock, ClusterNetworks.NONE, _ -> {});
    }

    /// The complete API of a node.
    ///
    /// @return the table of its routes, which passes all other requests to the engine
    /// @param engine the node's engine, or none
    /// @param local this node as a member of a cluster
    /// @param logs the source of logs
    /// @param forwarder forwards requests to the leader
    /// @param own what `docker info` shows without an engine; also provides belt's version
    /// @param clock for the times of events
    /// @param networks the cluster's networks in the node's engine
    /// @param background runs work beside the requests, each on its own thread until interrupted
    public static Router of(
            Engine engine,
            LocalNode local,
            LogSource logs,
            LeaderForwarder forwarder,
            OwnInfo own,
            InstantSource clock,
            ClusterNetworks networks,
            Consumer<LoopWork> background) {
        DockerApi api = new DockerApi(engine, own.beltVersion(), local, clock);
        Router router = api.routes();
        new ExecApi(engine).addTo(router);
        var swarm =
                new SwarmRoutes(
                        local, logs, forwarder, engine, api.passThrough, own, clock, networks);
        swarm.addTo(router, api.followers);
        swarm.background().forEach(background);
        return router;
    }

    private Router routes() {
        return new Router(SwarmRoutes.OURS, rights, this::passOn)
                .on(Permission.METRICS, "GET", "/_ping", (exchange, _) -> ping(exchange))
                .on(Permission.METRICS, "HEAD", "/_ping", (exchange, _) -> ping(exchange))
                .on(Permission.READ, "GET", "/version", (exchange, _) -> version(exchange));
    }

    private void passOn(Exchange exchange) throws IOException, InterruptedException {
        rights.require(exchange, EngineRights.needed(exchange.method(), exchange.path()));
        HostAccessGuard.check(exchange, engine);
        passThrough.answer(exchange);
    }

    private void ping(Exchange exchange) {
        exchange.with("Cache-Control", "no-cache, no-store, must-revalidate")
                .with("Pragma", "no-cache")
                .with("Builder-Version", "1") // older engines build with BuildKit only on request
                .with("Belt-Version", beltVersion)
                .with("Swarm", SwarmRoutes.pingState(local));
        if (local.standing() instanceof LocalNode.Standing.Leaderless) {
            exchange.with("Belt-Leader", "none"); // lets belt try another manager
        }
        if (exchange.method().equals("HEAD")) {
            exchange.with("Content-Type", "text/plain; charset=utf-8")
                    .with("Content-Length", "0")
                    .empty(200);
        } else {
            exchange.send(200, "text/plain; charset=utf-8", OK);
        }
    }

    private void version(Exchange exchange) {
        var document =
                new VersionDocument(beltVersion, ApiVersion.MAX, ApiVersion.MIN)
                        .merge(engine.find("/version").orElseGet(JsonObject::empty));
        exchange.send(200, "application/json", JsonBodies.document(document));
    }
}
