package belt.daemon;

import belt.core.LoopWork;
import belt.daemon.api.DaemonDisk;
import belt.daemon.api.DaemonLogs;
import belt.daemon.api.DaemonMetrics;
import belt.daemon.api.DaemonNeeds;
import belt.daemon.api.DaemonNode;
import belt.daemon.api.ForwardingTls;
import belt.daemon.api.NodeTrustApi;
import belt.daemon.api.WorkCheckApi;
import belt.daemon.config.DaemonConfig;
import belt.daemon.config.OwnAddresses;
import belt.daemon.membership.ClusterNode;
import belt.daemon.trust.ApiClientGuard;
import belt.http.DockerApi;
import belt.http.relay.Engine;
import belt.http.relay.LeaderForwarder;
import belt.http.server.ApiHandler;
import belt.http.server.ApiServer;
import belt.http.server.Listener;
import belt.http.server.Router;
import belt.http.swarm.adoption.AdoptionApi;
import belt.http.swarm.node.NodeDiskApi;
import belt.http.swarm.node.OwnInfo;
import belt.http.swarm.node.PruneApi;
import belt.model.NodeDescription;
import belt.overlay.diagnosis.NodeDiagnosis;
import belt.pki.tls.CurrentIdentity;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/// Connects the HTTP API with the parts of a daemon.
record DaemonApi(
        OwnAddresses addresses,
        CurrentIdentity identity,
        NodeHost runtime,
        ClusterNode node,
        InstantSource clock) {

    /// @param front what receives the requests in place of the API, given the API
    /// @param background runs work that continues until it is interrupted
    ApiServer start(
            List<Listener> listeners,
            UnaryOperator<ApiHandler> front,
            Consumer<LoopWork> background) {
        return ApiServer.start(
                listeners,
                "Docker/28.5.2",
                ApiServer.HEAD_TIME,
                front.apply(guarded(afterRecovery(handler(background)))));
    }

    private ApiHandler guarded(ApiHandler api) {
        var guard = new ApiClientGuard(node.apiTls(), node::isManager);
        var trust = new NodeTrustApi(node);
        return exchange -> {
            trust.requireCaughtUp(exchange);
            guard.require(exchange.peer(), LeaderForwarder.isForwarded(exchange));
            api.answer(exchange);
        };
    }

    private ApiHandler afterRecovery(ApiHandler api) {
        return exchange -> {
            if (exchange.path().startsWith("/containers/")
                    || exchange.path().startsWith("/belt/v1/containers/")) {
                runtime.awaitContainers();
            }
            api.answer(exchange);
        };
    }

    private ApiHandler handler(Consumer<LoopWork> background) {
        DaemonConfig config = addresses.config();
        var engine = config.engine().map(Engine::at).orElseGet(Engine::none);
        NodeDescription described = runtime.description();
        var resources = described.resources();
        var own =
                new OwnInfo(
                        runtime.hostname(),
                        described.beltVersion(),
                        described.platform().architecture(),
                        Math.toIntExact(Math.max(1, resources.nanoCpus() / 1_000_000_000)),
                        resources.memoryBytes(),
                        config.labels());
        NodeDiagnosis diagnosis = runtime.diagnosis().orElse(null);
        var metrics =
                new DaemonMetrics(
                        node,
                        () -> runtime.description().engine(),
                        runtime.conditions()::current,
                        diagnosis,
                        config.tlsDir().resolve("server.pem"));
        Router router =
                DockerApi.of(
                        engine,
                        new DaemonNode(
                                addresses,
                                node,
                                clock,
                                diagnosis,
                                runtime::reclaimPorts,
                                metrics,
                                runtime::usedRanges,
                                () -> runtime.description().engine()),
                        new DaemonLogs(node, config.builtIn().logDir()),
                        new LeaderForwarder(
                                new ForwardingTls(node.apiTls(), identity),
                                () -> node.leaderWait(config.timers().leaderWait())),
                        own,
                        clock,
                        runtime.containerNetworks(node),
                        background);
        new NodeTrustApi(node).addTo(router);
        new WorkCheckApi(
                        runtime.containerTrial().orElse(null),
                        runtime.conditions()::current,
                        runtime.hostname())
                .addTo(router);
        var disk = new DaemonDisk(runtime.volumes());
        new NodeDiskApi(disk).addTo(router);
        new PruneApi(
                        engine,
                        new DaemonNeeds(node, disk, runtime.images(), runtime.adoptions()),
                        clock)
                .addTo(router);
        return runtime.adoptions()
                .map(adoptions -> new AdoptionApi(adoptions).extend(router))
                .orElse(router);
    }
}
