package belt.daemon;

import belt.agent.describe.HostResources;
import belt.daemon.api.DaemonLogs;
import belt.daemon.api.DaemonMetrics;
import belt.daemon.api.DaemonNetworks;
import belt.daemon.api.DaemonNode;
import belt.daemon.api.ForwardingTls;
import belt.daemon.config.BuildVersion;
import belt.daemon.config.DaemonConfig;
import belt.daemon.config.OwnAddresses;
import belt.daemon.membership.ClusterNode;
import belt.http.DockerApi;
import belt.http.relay.Engine;
import belt.http.relay.LeaderForwarder;
import belt.http.server.ApiHandler;
import belt.http.server.ApiServer;
import belt.http.server.Listener;
import belt.http.swarm.ClusterNetworks;
import belt.http.swarm.OwnInfo;
import belt.overlay.diagnosis.NodeDiagnosis;
import belt.pki.CurrentIdentity;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Executor;

/// Connects the HTTP API with the parts of a daemon.
record DaemonApi(
        OwnAddresses addresses,
        CurrentIdentity identity,
        LocalRuntime runtime,
        ClusterNode node,
        InstantSource clock) {
    private static final Duration HEAD_TIME = Duration.ofSeconds(20);

    /// How long requests wait for a new leader; an election takes one or two seconds.
    private static final Duration ELECTION = Duration.ofSeconds(10);

    /// @param background runs work that goes on until it is interrupted
    ApiServer start(List<Listener> listeners, Executor background) {
        return ApiServer.start(listeners, "Docker/28.5.2", HEAD_TIME, handler(background));
    }

    private ApiHandler handler(Executor background) {
        DaemonConfig config = addresses.config();
        var engine = config.engine().map(Engine::at).orElseGet(Engine::none);
        var resources = HostResources.own().read();
        var own =
                new OwnInfo(
                        runtime.hostname(),
                        BuildVersion.text(),
                        Math.toIntExact(Math.max(1, resources.nanoCpus() / 1_000_000_000)),
                        resources.memoryBytes(),
                        config.labels());
        NodeDiagnosis diagnosis = runtime.diagnosis().orElse(null);
        var metrics =
                new DaemonMetrics(
                        node,
                        () -> runtime.description().engine(),
                        diagnosis,
                        config.tlsDir().resolve("server.pem"));
        return DockerApi.of(
                engine,
                new DaemonNode(
                        addresses,
                        node,
                        clock,
                        diagnosis,
                        metrics,
                        config.stateDir(),
                        () -> runtime.description().engine()),
                new DaemonLogs(node),
                new LeaderForwarder(new ForwardingTls(config, identity), ELECTION),
                own,
                clock,
                runtime.containerNetworks()
                        .<ClusterNetworks>map(networks -> new DaemonNetworks(networks, node))
                        .orElse(ClusterNetworks.NONE),
                background);
    }
}
