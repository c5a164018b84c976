package belt.daemon.membership;

import belt.agent.Agent;
import belt.agent.AgentListener;
import belt.agent.AgentState;
import belt.agent.StreamConnector;
import belt.agent.health.WarningReporter;
import belt.agent.image.ImageExchange;
import belt.agent.image.NodeImages;
import belt.agent.journal.FileJournal;
import belt.agent.network.AttachmentRequests;
import belt.agent.network.LeaderDirectory;
import belt.agent.spot.SpotNotices;
import belt.agent.task.LocalNode;
import belt.agent.timer.SharedTimer;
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
import belt.api.VolumeMessage;
import belt.core.BeltException;
import belt.core.ClusterPorts;
import belt.core.Deadline;
import belt.daemon.config.DaemonConfig;
import belt.daemon.config.DaemonProblem;
import belt.daemon.config.HostPort;
import belt.daemon.trust.AccessFollower;
import belt.daemon.trust.MemberLookup;
import belt.daemon.trust.RetiredSshKeys;
import belt.model.ManagerPeer;
import belt.model.NodeId;
import belt.model.Role;
import belt.pki.CertificateRole;
import belt.pki.Pem;
import belt.raft.RaftStatus;
import belt.transport.StreamClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A node's worker role: the agent, and the daemon's messages on the agent's session.
public final class WorkerRole implements AgentListener, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WorkerRole.class);
    private static final Duration ANSWER = Duration.ofSeconds(10);

    private final ClusterNode owner;
    private final NodeRuntime runtime;
    private final Duration retryPause;
    private final SharedTimer timer = new SharedTimer();
    private final FileJournal journal;
    private final MachineOrigin origin;
    private final Agent agent;
    private final AttachmentRequests attachments;
    private final CertificateRenewal renewal;
    private final CertificateMonitor certificates;
    private final MemberLookup members = new MemberLookup(this::send);
    private final UsageReporter usage;
    private final UsageTotals totals;
    private final AccessFollower access;
    private final QueryResponder queries;
    private final Optional<SpotNotices> spot;
    private final WarningReporter warnings;
    private final AtomicReference<@Nullable ManagerPeer> announcing = new AtomicReference<>();
    private final AtomicReference<@Nullable CompletableFuture<String>> raftLeft =
            new AtomicReference<>();
    private final Deadline catchUp = Deadline.in(ANSWER);
    private volatile boolean hasRevocations;
    private volatile boolean closed;
    private volatile boolean shuttingDown;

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
        this.origin = new MachineOrigin(owner.addresses(), folder(config));
        var id = new NodeId(owner.identity().get().nodeId());
        this.attachments = new AttachmentRequests(this::send);
        this.agent =
                new Agent(
                        () -> new LocalNode(id, runtime.hostname(), address(), runtime.platform()),
                        () -> runtime.description().withShuttingDown(shuttingDown),
                        runtime.executor(id),
                        runtime.agentVolumes().orElse(null),
                        AgentState.of(journal, known, config.runDir().resolve("files")),
                        this,
                        new Agent.Surroundings(
                                new StreamConnector(client, owner.identity(), clock, config.site()),
                                timer,
                                clock,
                                new SplittableRandom(),
                                config.timers().reconnects()));
        runtime.directory().ifPresent(each -> each.use(this::send));
        TaskMeter meter = runtime.meter();
        this.usage = new UsageReporter(agent::running, meter, this::send, clock);
        this.queries = new QueryResponder(config.apiSocket(), this::send);
        this.access =
                new AccessFollower(
                        owner.apiTls(),
                        keys -> RetiredSshKeys.remove(config, keys),
                        this::send,
                        clock);
        this.totals = new UsageTotals(agent::running, meter);
        this.warnings =
                new WarningReporter(
                        runtime.resourceProbe(),
                        agent::running,
                        owner.identity(),
                        config.tlsDir(),
                        this::send,
                        clock);
        this.spot = SpotNotices.of(config.labels(), this::send);
        this.renewal =
                new CertificateRenewal(
                        owner.identity(),
                        this::send,
                        owner.changes()::renewed,
                        timer,
                        clock,
                        new SplittableRandom());
        this.certificates = new CertificateMonitor(owner, agent, renewal, client, config, clock);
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
        activeRole.agent.start();
        activeRole.planOwnAddress();
        activeRole.renewal.start();
        activeRole.certificates.start();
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

    /// The delay lets a clone of the only manager reach the original first.
    private void planOwnAddress() {
        if (!closed
                && owner.identity()
                        .find()
                        .filter(own -> own.role() == CertificateRole.MANAGER)
                        .isPresent()) {
            timer.after(retryPause.multipliedBy(2), this::suggestOwnAddress);
        }
    }

    /// No other manager can tell a leader's agent that the leader has a new address.
    private void suggestOwnAddress() {
        if (agent.connected()) {
            return;
        }
        owner.manager()
                .filter(role ->
                        role.leader().isPresent() && origin() == SessionMessage.Origin.ORIGINAL)
                .map(role -> NodeAddresses.of(owner.addresses().config()).manager(role.self()))
                .filter(own ->
                        agent.managers().stream()
                                .noneMatch(each -> each.cluster().equals(own.cluster())))
                .ifPresent(own -> agent.suggest(List.of(own)));
        planOwnAddress();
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
                Files.delete(file);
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

    /// Whether the node has received the keys and revocations since it started. Only waits during the first seconds.
    public boolean awaitCaughtUp() throws InterruptedException {
        return catchUp.await(Duration.ofMillis(20), () -> hasRevocations && !access.isBusy())
                || hasRevocations;
    }

    AccessFollower access() {
        return access;
    }

    public UsageTotals totals() {
        return totals;
    }

    private boolean send(Message message) {
        return agent.send(message);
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
                                        && !isAnnouncing()
                                        && owner.manager().map(WorkerRole::isMember).orElse(true));
    }

    private static boolean isMember(ManagerRole activeRole) {
        RaftStatus.Role role = activeRole.raft().status().role();
        return role == RaftStatus.Role.LEADER || role == RaftStatus.Role.FOLLOWER;
    }

    public void reconnect(String why) {
        agent.reconnect(why);
    }

    /// Requests a certificate for a new key, with the desired role.
    public void renew() {
        renewal.renewNow();
    }

    /// Tells the leader which certificate is stored, so that it refuses to recover earlier ones.
    void reportCertificate() {
        owner.identity()
                .find()
                .ifPresent(own ->
                        agent.send(
                                new CertificateMessage.CertificateReport(
                                        own.notBefore(),
                                        Pem.digest(own.credentials().certificate()))));
    }

    /// What keeps the node out of the cluster; empty if nothing does.
    public String problem() {
        String own = origin.problem();
        return own.isEmpty() ? certificates.problem() : own;
    }

    @Override
    public SessionMessage.Origin origin() {
        return origin.current();
    }

    public boolean isClone() {
        return origin() == SessionMessage.Origin.CLONE;
    }

    // ---- the manager role ----

    /// Asks the leader to add this node's Raft server to the group, until it is a member.
    public void announceManager(ManagerPeer peer, ManagerRole activeRole) {
        if (isMember(activeRole)) {
            return;
        }
        if (announcing.getAndSet(peer) == null) {
            announce();
        }
    }

    /// Whether this node still asks to be added to the Raft group.
    boolean isAnnouncing() {
        return announcing.get() != null;
    }

    private void announce() {
        ManagerPeer peer = announcing.get();
        if (peer == null || closed) {
            return;
        }
        agent.send(
                new RoleMessage.RaftJoin(
                        peer.raftAddress(), peer.clusterAddress(), peer.apiAddress()));
    }

    private void raftJoined(RoleMessage.RaftJoined answer) {
        if (answer.error().isEmpty()) {
            announcing.set(null);
        } else {
            LOG.info("not a manager yet, retrying in {}: {}", retryPause, answer.error());
            timer.after(retryPause, this::announce);
        }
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

    /// Asks the leader to remove this node from the Raft group.
    ///
    /// @return whether it is no member any more
    boolean leaveRaft() throws InterruptedException {
        if (!agent.connected()) {
            return false;
        }
        var answer = new CompletableFuture<String>();
        raftLeft.set(answer);
        agent.send(new RoleMessage.RaftLeave());
        String error;
        try {
            error = answer.get(ANSWER.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException _) {
            error = "no response within " + ANSWER.toSeconds() + " s";
        }
        if (!error.isEmpty()) {
            LOG.warn("node is still a member of the Raft group: {}", error);
        }
        return error.isEmpty();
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
            leaveRaft();
        }
        agent.send(new SessionMessage.Leaving());
        agent.forgetTasks();
        if (!Deadline.in(timeout).await(Duration.ofMillis(20), () -> agent.taskCount() == 0)) {
            LOG.warn("{} tasks did not stop within {}", agent.taskCount(), timeout);
        }
        agent.endSession(); // or the leader would send the networks again
        runtime.leaveNetworks();
    }

    // ---- events of the agent ----

    @Override
    public void connected(SessionMessage.Welcome welcome) {
        owner.addresses().acceptHardware();
        runtime.heartbeat(welcome.heartbeat());
        warnings.connected();
        members.connected();
        reportCertificate();
        renewal.connected();
        certificates.sessionChanged();
        runtime.backups().ifPresent(each -> each.connected(welcome, this::send));
        images().ifPresent(ImageExchange::report);
        announce(); // after a reconnect the leader may be another one
    }

    @Override
    public void disconnected(String why) {
        planOwnAddress();
        attachments.disconnected();
        certificates.sessionChanged();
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
        if (access.handle(message)) {
            return;
        }
        switch (message) {
            case CertificateMessage.RenewReply reply -> {
                owner.keyring().learnLogKey(reply.logKey());
                renewal.received(reply);
            }
            case CertificateMessage.RenewCertificate _ -> renewal.renewNow();
            case CertificateMessage.TrustRoot(var rootCertificate) ->
                    owner.changes().trust(rootCertificate);
            case CertificateMessage.RevokedOperators(var serials) -> {
                owner.revoked(serials);
                hasRevocations = true;
            }
            case CertificateMessage.EnrollReply reply -> certificates.enrollment().received(reply);
            case CertificateMessage.ApiCertificate reply -> certificates.received(reply);
            case CertificateMessage.MemberStatus status -> members.received(status);
            case RoleMessage.RaftJoined answer -> raftJoined(answer);
            case SessionMessage.Query query -> queries.answer(query);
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
            case RoleMessage.RaftLeft answer -> {
                CompletableFuture<String> waiting = raftLeft.get();
                if (waiting != null) {
                    waiting.complete(answer.error());
                }
            }
            case Message.Refusal(var code, var text) -> {
                if (code.equals(Message.Refusal.CLONE)) {
                    if (origin.markClone()) {
                        agent.stopTasks();
                        owner.changes().cloned();
                    }
                } else if (!renewal.refused(text)) {
                    LOG.warn("leader refused a request: {} ({})", text, code);
                }
            }
            default -> LOG.debug("unexpected message {} from the leader", message.getClass());
        }
    }

    @Override
    public void close() {
        closed = true;
        certificates.close();
        runtime.images().ifPresent(NodeImages::leave);
        spot.ifPresent(SpotNotices::close);
        warnings.close();
        agent.close();
        journal.close();
        timer.close();
    }
}
