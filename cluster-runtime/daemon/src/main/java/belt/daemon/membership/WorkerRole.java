package belt.daemon.membership;

import belt.agent.Agent;
import belt.agent.AgentListener;
import belt.agent.AgentState;
import belt.agent.StreamConnector;
import belt.agent.health.WarningReporter;
import belt.agent.image.ImageExchange;
import belt.agent.image.NodeImages;
import belt.agent.journal.FileJournal;
import belt.agent.kernel.KernelFollower;
import belt.agent.network.AttachmentRequests;
import belt.agent.network.LeaderDirectory;
import belt.agent.spot.SpotNotices;
import belt.agent.task.LocalNode;
import belt.agent.timer.SharedTimer;
import belt.agent.upgrade.UpgradeFollower;
import belt.agent.usage.TaskMeter;
import belt.agent.usage.UsageReporter;
import belt.agent.usage.UsageTotals;
import belt.api.AttachmentMessage;
import belt.api.CertificateMessage;
import belt.api.ImageMessage;
import belt.api.Message;
import belt.api.NetworkMessage;
import belt.api.NetworkMessage.Subscriptions;
import belt.api.RoleMessage;
import belt.api.SessionMessage;
import belt.api.SessionMessage.ManagerAddress;
import belt.api.TaskMessage;
import belt.api.UpgradeMessage;
import belt.api.VolumeMessage;
import belt.core.BeltException;
import belt.core.ClusterPorts;
import belt.core.Deadline;
import belt.core.Loop;
import belt.daemon.config.DaemonConfig;
import belt.daemon.config.DaemonProblem;
import belt.daemon.config.HostPort;
import belt.daemon.trust.AccessFollower;
import belt.daemon.trust.MemberLookup;
import belt.model.NodeId;
import belt.model.Role;
import belt.transport.DownloadClient;
import belt.transport.StreamClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A node's worker role: the agent, and the daemon's messages on the agent's session.
public final class WorkerRole implements AgentListener, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WorkerRole.class);
    private static final Duration ANSWER = Duration.ofSeconds(10);

    private final ClusterNode owner;
    private final NodeRuntime runtime;
    private final Duration retryPause;
    private final SharedTimer timer = new SharedTimer("session timers");
    private final FileJournal journal;
    private final MachineOrigin origin;
    private final Agent agent;
    private final AttachmentRequests attachments;
    private final WorkerTrust trust;
    private final MemberLookup members = new MemberLookup(this::send);
    private final UsageReporter usage;
    private final UsageTotals totals;

    private final QueryResponder queries;
    private final Optional<SpotNotices> spot;
    private final WarningReporter warnings;
    private final KernelFollower kernel;
    private final UpgradeFollower upgrades;
    private final RaftRequests raft;
    private final OwnLeaderAddress ownAddress;

    private volatile boolean shuttingDown;
    private volatile boolean conditionsChanged;

    private WorkerRole(
            DaemonConfig config,
            ClusterNode owner,
            NodeRuntime runtime,
            StreamClient client,
            List<ManagerAddress> known,
            InstantSource clock) {
        this.owner = owner;
        this.runtime = runtime;
        this.retryPause = config.timers().roleRetry();
        this.journal = FileJournal.open(folder(config));
        this.origin =
                new MachineOrigin(
                        owner.addresses(),
                        runtime.hardwareId().orElse(""),
                        folder(config),
                        config.hostname());
        var id = new NodeId(owner.identity().get().nodeId());
        this.attachments = new AttachmentRequests(this::send);
        this.upgrades =
                new UpgradeFollower(
                        runtime.installation(),
                        BundleCache.archives(config, new DownloadClient(owner.identity(), clock)),
                        () -> otherManagers(config.site()),
                        this::send,
                        clock);
        this.agent =
                new Agent(
                        () -> new LocalNode(id, runtime.hostname(), address(), runtime.platform()),
                        () ->
                                runtime.description()
                                        .withShuttingDown(shuttingDown)
                                        .withBuild(upgrades.build())
                                        .withConditions(runtime.conditions().current()),
                        runtime.executor(id),
                        runtime.agentVolumes().orElse(null),
                        AgentState.of(journal, known, config.runDir().resolve("files"))
                                .withLogs(folder(config).resolve("logs")),
                        this,
                        new Agent.Surroundings(
                                new StreamConnector(client, owner.identity(), clock, config.site()),
                                timer,
                                clock,
                                new SplittableRandom(),
                                config.timers().reconnects()));
        runtime.directory().ifPresent(each -> each.use(this::send));
        TaskMeter meter = runtime.meter();
        this.usage =
                new UsageReporter(agent::running, meter, runtime.machineMeter(), this::send, clock);
        this.queries = new QueryResponder(config.apiSocket(), this::send);
        this.totals = new UsageTotals(agent::running, meter);
        this.warnings =
                new WarningReporter(
                        runtime.resourceProbe(),
                        runtime::takenPorts,
                        agent::running,
                        owner.identity(),
                        config.tlsDir(),
                        this::send,
                        clock);
        this.kernel = new KernelFollower(runtime.kernelRoot(), this::send, clock);
        this.spot = SpotNotices.of(config.labels(), this::send);
        this.trust = new WorkerTrust(config, owner, agent, runtime.ssh(), client, timer, clock);
        this.raft = new RaftRequests(agent, this::retry);
        this.ownAddress =
                new OwnLeaderAddress(
                        owner,
                        agent,
                        origin,
                        attempt -> timer.after(retryPause.multipliedBy(2), attempt));
    }

    public static WorkerRole start(
            DaemonConfig config,
            ClusterNode owner,
            NodeRuntime runtime,
            StreamClient client,
            List<ManagerAddress> known,
            InstantSource clock) {
        var activeRole = new WorkerRole(config, owner, runtime, client, known, clock);
        runtime.images().ifPresent(images -> images.join(activeRole.membership(config, client)));
        runtime.checkConnections(() -> activeRole.otherManagers(config.site()));
        runtime.conditions().onChange(activeRole::sendConditions);
        activeRole.kernel.start();
        activeRole.upgrades.start();
        activeRole.agent.start();
        activeRole.ownAddress.plan();
        activeRole.trust.start();
        activeRole.spot.ifPresent(SpotNotices::start);
        activeRole.warnings.start();
        return activeRole;
    }

    private ImageExchange.Membership membership(DaemonConfig config, StreamClient client) {
        return new ImageExchange.Membership(
                this::send,
                id ->
                        agent.managers().stream()
                                .filter(each -> each.nodeId().equals(id))
                                .findFirst()
                                .map(each -> HostPort.of(each.clusterFrom(config.site()))),
                owner.identity(),
                owner.loops(),
                client,
                this::address,
                new InetSocketAddress(config.builtIn().bindAddress(), ClusterPorts.IMAGES),
                members::isMember);
    }

    private String address() {
        return owner.addresses().config().advertiseAddress();
    }

    private Optional<ImageExchange> images() {
        return runtime.images().flatMap(NodeImages::findExchange);
    }

    private static Path folder(DaemonConfig config) {
        return config.stateDir().resolve("agent");
    }

    /// Removes the agent's state; the agent must be closed.
    public static void wipe(DaemonConfig config) {
        Path folder = folder(config);
        if (!Files.exists(folder)) {
            return;
        }
        try (var files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new BeltException.OperationFailed(
                    DaemonProblem.STATE,
                    "cannot remove state directory " + folder + ": " + e.getMessage(),
                    e);
        }
    }

    public Agent agent() {
        return agent;
    }

    public List<Loop> loops() {
        var all =
                new ArrayList<>(
                        List.of(timer.loop(), journal.loop(), warnings.loop(), trust.loop()));
        all.add(kernel.loop());
        all.add(upgrades.loop());
        spot.ifPresent(notices -> all.add(notices.loop()));
        return all;
    }

    public WorkerTrust trust() {
        return trust;
    }

    RaftRequests raft() {
        return raft;
    }

    AccessFollower access() {
        return trust.access();
    }

    public UsageTotals totals() {
        return totals;
    }

    private boolean send(Message message) {
        return agent.send(message);
    }

    private List<InetSocketAddress> otherManagers(String site) {
        if (!agent.connected()) {
            return List.of();
        }
        String self = owner.identity().get().nodeId();
        return agent.managers().stream()
                .filter(each -> !each.nodeId().value().equals(self))
                .map(each -> HostPort.of(each.clusterFrom(site)))
                .toList();
    }

    /// Synchronized so that the latest conditions are sent last.
    private synchronized void sendConditions() {
        conditionsChanged = true;
        send(new SessionMessage.Conditions(runtime.conditions().current()));
    }

    /// The requests that attach this node's own containers to attachable networks.
    public AttachmentRequests attachments() {
        return attachments;
    }

    /// Waits until the session is established and, on a manager, the node is a member of the Raft group.
    public boolean awaitSettled(Duration timeout) throws InterruptedException {
        return Deadline.in(timeout)
                .await(
                        Duration.ofMillis(10),
                        () ->
                                agent.connected()
                                        && !raft.isAnnouncing()
                                        && owner.manager()
                                                .map(RaftRequests::isMember)
                                                .orElse(true));
    }

    public void reconnect(String why) {
        agent.reconnect(why);
    }

    /// What keeps the node out of the cluster; empty if nothing does.
    public String problem() {
        String own = origin.problem();
        return own.isEmpty() ? trust.problem() : own;
    }

    @Override
    public SessionMessage.Origin origin() {
        return origin.current();
    }

    public boolean isClone() {
        return origin() == SessionMessage.Origin.CLONE;
    }

    // ---- leaving ----

    /// Tells the leader that the machine is shutting down. The shutdown continues if no leader responds.
    public void announceShutdown() throws InterruptedException {
        shuttingDown = true;
        agent.reconnect("the machine is shutting down");
        boolean announced =
                Deadline.in(ANSWER)
                        .await(
                                Duration.ofMillis(20),
                                () ->
                                        owner.manager()
                                                .map(WorkerRole::hasStoredShutdown)
                                                .orElseGet(agent::connected));
        if (!announced) {
            LOG.warn("no leader has confirmed the shutdown within {}", ANSWER);
        }
    }

    /// A manager waits for the log, because the entry may need its vote.
    private static boolean hasStoredShutdown(ManagerRole manager) {
        return manager.store()
                .read(view -> view.node(manager.self()))
                .filter(node -> node.description().shuttingDown())
                .isPresent();
    }

    /// Repeats something after a pause, unless this role has ended by then.
    void retry(Runnable attempt) {
        timer.after(retryPause, attempt);
    }

    /// Notifies the leader and stops all tasks. If the leader cannot be notified, the node leaves anyway.
    ///
    /// @param asManager whether the node must be removed from the Raft group first
    public void leave(boolean asManager, Duration timeout) throws InterruptedException {
        if (asManager) {
            raft.leave();
        }
        agent.send(new SessionMessage.Leaving());
        agent.forgetTasks();
        if (!Deadline.in(timeout).await(Duration.ofMillis(20), () -> agent.taskCount() == 0)) {
            LOG.warn("{} tasks did not stop within {}", agent.taskCount(), timeout);
        }
        agent.endSession(); // or the leader would send the networks again
        runtime.leaveNetworks();
        runtime.isolateTasks(false);
    }

    // ---- events of the agent ----

    @Override
    public void connected(SessionMessage.Welcome welcome) {
        runtime.isolateTasks(welcome.trial());
        origin.admitted();
        runtime.heartbeat(welcome.heartbeat());
        if (conditionsChanged) { // perhaps after the greeting
            sendConditions();
        }
        upgrades.connected();
        warnings.connected();
        trust.connected();
        runtime.backups().ifPresent(each -> each.connected(this::send));
        images().ifPresent(ImageExchange::report);
        raft.announce(); // after a reconnect the leader may be another one
    }

    @Override
    public void disconnected(String why) {
        ownAddress.plan();
        attachments.disconnected();
        upgrades.disconnected();
        trust.disconnected();
    }

    @Override
    public void roleWanted(Role role) {
        owner.changes().roleWanted(role);
    }

    @Override
    public void removed(String text) {
        owner.exit().removed(text);
    }

    @Override
    public void networks(NetworkMessage.NetworkUpdate update) {
        runtime.networks(update)
                .thenRun(() -> agent.send(new NetworkMessage.NetworksApplied(update.revision())));
    }

    @Override
    public Subscriptions subscriptions() {
        return runtime.directory().map(LeaderDirectory::startSession).orElse(Subscriptions.NONE);
    }

    @Override
    public void ingress(NetworkMessage.IngressTable table) {
        runtime.forwarder().accept(table);
    }

    @Override
    public void received(Message message) {
        if (trust.handle(message) || kernel.handle(message)) {
            return;
        }
        switch (message) {
            case CertificateMessage.MemberStatus status -> members.received(status);
            case UpgradeMessage.Orders orders -> upgrades.received(orders);
            case RoleMessage.RaftJoined answer -> raft.received(answer);
            case SessionMessage.Query query -> queries.answer(query);
            case SessionMessage.Adopt order -> queries.carryOut(order, runtime.adoptions());
            case TaskMessage.MeasureUsage request -> usage.measure(request);
            case AttachmentMessage.AttachReply reply -> attachments.received(reply);
            case VolumeMessage.BackupReply reply ->
                    runtime.backups().ifPresent(each -> each.received(reply));
            case NetworkMessage.Subscribed reply ->
                    runtime.directory().ifPresent(each -> each.received(reply));
            case NetworkMessage.FoundName reply ->
                    runtime.directory().ifPresent(each -> each.received(reply));
            case ImageMessage.Reply reply -> images().ifPresent(each -> each.received(reply));
            case ImageMessage.Order order ->
                    runtime.images().ifPresent(each -> each.received(order));
            case ImageMessage.KeepImage(var image) -> images().ifPresent(each -> each.keep(image));
            case RoleMessage.RaftLeft answer -> raft.received(answer);
            case Message.Refusal(var code, var text) -> {
                if (code.equals(Message.Refusal.CLONE)) {
                    if (origin.markClone()) {
                        agent.stopTasks();
                        owner.changes().cloned();
                    }
                } else if (!trust.refused(text)) {
                    LOG.warn("leader refused a request: {} ({})", text, code);
                }
            }
            default -> LOG.debug("unexpected message {} from the leader", message.getClass());
        }
    }

    @Override
    public void close() {

        trust.close();
        runtime.images().ifPresent(NodeImages::leave);
        spot.ifPresent(SpotNotices::close);
        warnings.close();
        kernel.close();
        upgrades.close();
        agent.close();
        journal.close();
        timer.close();
    }
}
