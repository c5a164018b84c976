package belt.http.swarm;

import belt.core.LoopWork;
import belt.http.relay.Engine;
import belt.http.relay.LeaderForwarder;
import belt.http.server.ApiHandler;
import belt.http.server.FollowerBudget;
import belt.http.server.Router;
import belt.http.swarm.cluster.BackupApi;
import belt.http.swarm.cluster.DrainsApi;
import belt.http.swarm.cluster.KeysApi;
import belt.http.swarm.cluster.MirrorApi;
import belt.http.swarm.cluster.NodesApi;
import belt.http.swarm.cluster.OperatorsApi;
import belt.http.swarm.cluster.ResourcesApi;
import belt.http.swarm.cluster.SwarmApi;
import belt.http.swarm.cluster.TicketsApi;
import belt.http.swarm.cluster.UpgradesApi;
import belt.http.swarm.image.BindFilesApi;
import belt.http.swarm.image.ClusterImagesApi;
import belt.http.swarm.image.ImageSecretsApi;
import belt.http.swarm.log.BeltNodeApi;
import belt.http.swarm.log.LogSource;
import belt.http.swarm.log.LogsApi;
import belt.http.swarm.monitor.ClusterTrend;
import belt.http.swarm.monitor.ClusterUsageApi;
import belt.http.swarm.monitor.DiagnosisApi;
import belt.http.swarm.monitor.EventLog;
import belt.http.swarm.monitor.EventsApi;
import belt.http.swarm.monitor.HistoryApi;
import belt.http.swarm.monitor.MetricsApi;
import belt.http.swarm.monitor.OverviewApi;
import belt.http.swarm.monitor.ProblemsApi;
import belt.http.swarm.monitor.SessionsApi;
import belt.http.swarm.network.Attachments;
import belt.http.swarm.network.ClusterNetworks;
import belt.http.swarm.network.ClusterNetworksApi;
import belt.http.swarm.network.ContainerViews;
import belt.http.swarm.network.ContainersApi;
import belt.http.swarm.network.ImagesApi;
import belt.http.swarm.network.NetworkFinder;
import belt.http.swarm.network.NetworksApi;
import belt.http.swarm.node.InfoApi;
import belt.http.swarm.node.LeaderGate;
import belt.http.swarm.node.LocalNode;
import belt.http.swarm.node.NodeRelayApi;
import belt.http.swarm.node.OwnInfo;
import belt.http.swarm.service.ClaimsApi;
import belt.http.swarm.service.DeploymentsApi;
import belt.http.swarm.service.FilesApi;
import belt.http.swarm.service.HandoversApi;
import belt.http.swarm.service.PlacementApi;
import belt.http.swarm.service.RandomName;
import belt.http.swarm.service.RouteProbeApi;
import belt.http.swarm.service.ServicesApi;
import belt.http.swarm.service.SnapshotCostsApi;
import belt.http.swarm.service.TaskForwardApi;
import belt.http.swarm.service.TasksApi;
import belt.http.swarm.service.UsageApi;
import belt.http.swarm.service.VolumeBackupsApi;
import belt.model.FileKind;
import belt.spec.json.Words;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;

/// The routes of the cluster's part of the API.
public final class SwarmRoutes {
    /// First path segments that are never forwarded to the engine.
    public static final Set<String> OURS =
            Set.of("swarm", "nodes", "services", "tasks", "secrets", "configs", "belt", "metrics");

    private final LocalNode local;
    private final LogSource logs;
    private final LeaderGate gate;
    private final Engine engine;
    private final ApiHandler passThrough;
    private final OwnInfo own;
    private final InstantSource clock;
    private final ClusterNetworks networks;
    private final Attachments attachments;
    private final ClusterTrend trend;
    private final EventLog events;

    public SwarmRoutes(
            LocalNode local,
            LogSource logs,
            LeaderForwarder forwarder,
            Engine engine,
            ApiHandler passThrough,
            OwnInfo own,
            InstantSource clock,
            ClusterNetworks networks) {
        this.local = local;
        this.logs = logs;
        this.gate = new LeaderGate(local, forwarder);
        this.engine = engine;
        this.passThrough = passThrough;
        this.own = own;
        this.clock = clock;
        this.networks = networks;
        this.attachments = new Attachments(gate, local, engine, networks);
        this.trend = new ClusterTrend(local, clock);
        this.events = new EventLog(local, clock);
    }

    /// Adds the routes.
    public void addTo(Router router, FollowerBudget followers) {
        new SwarmApi(gate, local).addTo(router);
        new NodesApi(gate, local).addTo(router);
        new DrainsApi(gate).addTo(router);
        new UpgradesApi(gate).addTo(router);
        new ServicesApi(gate, new RandomName(new SecureRandom())).addTo(router);
        new DeploymentsApi(gate).addTo(router);
        new SnapshotCostsApi(gate).addTo(router);
        new TasksApi(gate).addTo(router);
        new TaskForwardApi(local).addTo(router);
        new NodeRelayApi(gate).addTo(router);
        new RouteProbeApi(local).addTo(router);
        new LogsApi(gate, logs, followers, clock).addTo(router);
        new InfoApi(local, engine, own).addTo(router);
        var finder = new NetworkFinder(gate, local, engine);
        new EventsApi(local, engine, finder::clusterIds, events, followers, clock).addTo(router);
        new NetworksApi(gate, local, engine, finder, attachments, passThrough).addTo(router);
        new ContainersApi(finder, attachments, networks, engine, passThrough).addTo(router);
        new ContainerViews(finder, engine, passThrough).addTo(router);
        new ClusterNetworksApi(gate).addTo(router);
        new ClusterImagesApi(local).addTo(router);
        new ImageSecretsApi(gate, local).addTo(router);
        new BindFilesApi(local).addTo(router);
        new ImagesApi(engine, passThrough).addTo(router);
        new TicketsApi(gate, clock).addTo(router);
        new OperatorsApi(gate).addTo(router);
        new MirrorApi(gate).addTo(router);
        new ResourcesApi(gate).addTo(router);
        new PlacementApi(gate).addTo(router);
        new UsageApi(gate).addTo(router);
        new ClusterUsageApi(gate).addTo(router);
        new ClaimsApi(gate).addTo(router);
        new HandoversApi(gate).addTo(router);
        new VolumeBackupsApi(gate).addTo(router);
        new HistoryApi(gate).addTo(router);
        new ProblemsApi(gate).addTo(router);
        new SessionsApi(gate).addTo(router);
        new MetricsApi(local, own).addTo(router);
        new OverviewApi(gate, local, trend).addTo(router);
        new BackupApi(gate, local).addTo(router);
        new KeysApi(gate, local).addTo(router);
        new BeltNodeApi(local, logs, own.beltVersion()).addTo(router);
        new DiagnosisApi(local.diagnosis()).addTo(router);
        for (FileKind kind : FileKind.values()) {
            new FilesApi(gate, kind).addTo(router);
        }
    }

    /// Work beside the requests, each for a thread of its own until that is interrupted: releases the addresses of removed
    /// containers, samples the cluster's metrics, and keeps its latest events.
    public List<LoopWork> background() {
        return List.of(attachments, trend, events);
    }

    /// The `Swarm` header of a ping.
    public static String pingState(LocalNode local) {
        LocalNode.Facts facts = local.facts();
        String state = Words.of(facts.state());
        return facts.state() == LocalNode.State.ACTIVE
                ? state + (facts.manager() ? "/manager" : "/worker")
                : state;
    }
}
