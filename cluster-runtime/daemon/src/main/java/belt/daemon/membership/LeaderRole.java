package belt.daemon.membership;

import belt.api.KernelMessage;
import belt.api.Message;
import belt.api.RoleMessage;
import belt.api.SessionMessage;
import belt.control.ControlLoops;
import belt.control.alert.HttpWebhookSender;
import belt.control.alert.Notifier;
import belt.control.deploy.Deployments;
import belt.control.dispatcher.Dispatcher;
import belt.control.dispatcher.DispatcherSettings;
import belt.control.dispatcher.LogBroker;
import belt.control.dispatcher.ManagerDirectory;
import belt.control.dispatcher.NodeLink;
import belt.control.dispatcher.QueryBroker;
import belt.control.dispatcher.SessionGate;
import belt.control.dispatcher.VolumeSurveys;
import belt.control.dns.DnsKeeper;
import belt.control.health.HealthMonitor;
import belt.control.https.Https;
import belt.control.image.ImageTracker;
import belt.control.ops.BackupOps;
import belt.control.ops.NodeAttachments;
import belt.control.ops.ServiceOps;
import belt.control.ops.SpotDrain;
import belt.control.project.ProjectPreviews;
import belt.control.push.InfluxPush;
import belt.control.roles.RaftMembership;
import belt.control.roles.Roles;
import belt.control.scale.UsageSurveys;
import belt.control.slot.TaskMoves;
import belt.control.update.WriterCheck;
import belt.core.BeltException;
import belt.core.Loop;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.ServiceId;
import belt.model.placement.Candidate;
import belt.store.Proposer;
import belt.store.Store;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.Stream;

/// Everything that runs only on the leader, from gaining to losing leadership.
public final class LeaderRole implements AutoCloseable {
    private final ControlLoops loops;
    private final ExecutorService deploying =
            Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("deployment").factory());
    private final Deployments deployments;
    private final ProjectPreviews previews;
    private final Dispatcher dispatcher;
    private final Roles roles;
    private final LogBroker logs = new LogBroker();
    private final QueryBroker queries = new QueryBroker();
    private final SessionGate gate =
            new SessionGate(
                    queries, this::admit, (node, address) -> health().refused(node, address));
    private final RaftMembership membership;
    private final NodeAttachments attachments;
    private final SpotDrain spot;
    private final BackupOps backups;
    private final InfluxPush push;
    private final Https https;
    private final DnsKeeper dns;
    private final ImageTracker images;
    private final VolumeSurveys volumes;
    private final Notifier notifier;
    private final HealthMonitor health;

    public LeaderRole(
            Store store,
            Proposer proposer,
            ServiceOps services,
            RaftMembership membership,
            ManagerDirectory managers,
            NodeId self,
            DispatcherSettings dispatching,
            Function<Node, Candidate> candidates,
            InstantSource clock,
            Instant managerStarted) {
        this.membership = membership;
        this.images = new ImageTracker(store, clock);
        this.volumes = new VolumeSurveys();
        var preparer = new WriterCheck(images, store, volumes::ask, Thread::startVirtualThread);
        this.loops = new ControlLoops(store, proposer, clock, preparer, candidates);
        this.deployments =
                new Deployments(
                        store,
                        proposer,
                        services,
                        new LeaderSessions(images, volumes, queries),
                        clock,
                        deploying);
        this.previews =
                new ProjectPreviews(store, proposer, services, images::drop, clock, deploying);
        this.dispatcher = new Dispatcher(store, proposer, managers, logs, dispatching, clock);
        this.attachments = new NodeAttachments(store, proposer);
        this.roles = new Roles(store, proposer, membership, self);
        this.backups = new BackupOps(store, proposer);
        this.spot = new SpotDrain(store, proposer);
        this.push = new InfluxPush(store, clock);
        this.https = new Https(store, proposer, clock);
        this.dns =
                new DnsKeeper(
                        store,
                        proposer,
                        membership::members,
                        dispatcher::suspectedNodes,
                        clock,
                        managerStarted);
        this.notifier = new Notifier(store, proposer, HttpWebhookSender.DEFAULT);
        this.health = new HealthMonitor(store, membership::members, notifier, clock);
    }

    public void start() {
        dispatcher.watchManagers(this::isUnreachable);
        dispatcher.start();
        loops.start(deployments.driver(), previews.driver());
        roles.start();
        push.start();
        https.start();
        dns.start();
        images.start();
        health.start();
    }

    private boolean isUnreachable(NodeId manager) {
        try {
            return !membership.members().getOrDefault(manager, true);
        } catch (RuntimeException _) {
            // The Raft role can change while it is read, which must not end the dispatcher.
            return false;
        }
    }

    /// The loops without which a leader is of no use. They wait for nothing but the store.
    List<Loop> controlLoops() {
        return Stream.concat(loops.progress().stream(), Stream.of(dispatcher.loop())).toList();
    }

    List<Loop> otherLoops() {
        return Stream.concat(
                        https.loops().stream(),
                        Stream.of(
                                roles.loop(),
                                push.loop(),
                                dns.loop(),
                                images.loop(),
                                health.loop()))
                .toList();
    }

    public Deployments deployments() {
        return deployments;
    }

    public HealthMonitor health() {
        return health;
    }

    public Notifier notifier() {
        return notifier;
    }

    public Dispatcher dispatcher() {
        return dispatcher;
    }

    /// How many tasks the scheduler gave to nodes.
    public long placements() {
        return loops.placements();
    }

    public TaskMoves moves() {
        return loops.moves();
    }

    public UsageSurveys surveys() {
        return loops.surveys();
    }

    /// As {@link ControlLoops#findScalingState}.
    public Optional<String> findScalingState(ServiceId service) {
        return loops.findScalingState(service);
    }

    public BackupOps backups() {
        return backups;
    }

    public SpotDrain spot() {
        return spot;
    }

    public Roles roles() {
        return roles;
    }

    public NodeAttachments attachments() {
        return attachments;
    }

    public ImageTracker images() {
        return images;
    }

    public VolumeSurveys volumes() {
        return volumes;
    }

    SessionGate gate() {
        return gate;
    }

    private void admit(NodeLink link, SessionMessage.Hello hello) {
        health.reported(link.nodeId(), List.of());
        health.reported(link.nodeId(), KernelMessage.Troubles.NONE);
        surveys().connected(link);
        volumes.connected(link);
        dispatcher.received(link, hello);
    }

    public QueryBroker queries() {
        return queries;
    }

    public LogBroker logs() {
        return logs;
    }

    /// Removes a manager that leaves the cluster from the Raft group, if more than half of the rest are reachable and not stalled.
    public Message letManagerGo(NodeId id) {
        if (!roles.quorumWithout(id)) {
            return new RoleMessage.RaftLeft("removing this manager would cause a loss of quorum");
        }
        try {
            membership.remove(id);
            return new RoleMessage.RaftLeft("");
        } catch (BeltException e) {
            return new RoleMessage.RaftLeft(String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new RoleMessage.RaftLeft("the leader is stopping");
        }
    }

    @Override
    public void close() {
        health.close();
        https.close();
        dns.close();
        images.close();
        push.close();
        roles.close();
        dispatcher.close();
        loops.close(); // last: one that hangs must not keep the others running
        deploying.shutdownNow();
    }
}
