package belt.agent;

import belt.agent.files.FileRequests;
import belt.agent.files.MemoryFiles;
import belt.agent.logs.LogArchive;
import belt.agent.logs.LogRetention;
import belt.agent.logs.LogSubscriptions;
import belt.agent.logs.NodeLogs;
import belt.agent.session.Connector;
import belt.agent.session.ReconnectPauses;
import belt.agent.session.Session;
import belt.agent.session.SessionHost;
import belt.agent.session.StandbyLinks;
import belt.agent.task.Executor;
import belt.agent.task.HeldLog;
import belt.agent.task.LocalNode;
import belt.agent.task.LogKeeper;
import belt.agent.task.RunningTask;
import belt.agent.task.TaskFiles;
import belt.agent.task.TaskTable;
import belt.agent.timer.Timer;
import belt.agent.volume.ClaimSync;
import belt.agent.volume.LocalVolumes;
import belt.api.CertificateMessage;
import belt.api.LogMessage;
import belt.api.Message;
import belt.api.NetworkMessage;
import belt.api.Protocol;
import belt.api.RoleMessage;
import belt.api.SessionMessage;
import belt.api.SessionMessage.ManagerAddress;
import belt.api.TaskMessage;
import belt.api.TaskMessage.Assignments;
import belt.api.VolumeMessage;
import belt.core.RandomId;
import belt.model.NodeDescription;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.TaskId;
import belt.model.TaskState;
import belt.model.TaskStatus;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The worker side of one node: restores its tasks after a restart, holds a session with the leader, carries out
/// assignments and reports statuses. It holds no thread while idle; tasks keep running without managers.
public final class Agent implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Agent.class);

    /// What all agents of a process share.
    ///
    /// @param connector opens streams, with this node's certificate
    /// @param timer for delayed work
    /// @param clock for statuses
    /// @param random adds jitter to reconnects
    /// @param pauses between reconnects
    public record Surroundings(
            Connector connector,
            Timer timer,
            InstantSource clock,
            RandomGenerator random,
            ReconnectPauses pauses) {
        /// With the pauses for production.
        public Surroundings(
                Connector connector, Timer timer, InstantSource clock, RandomGenerator random) {
            this(connector, timer, clock, random, ReconnectPauses.DEFAULT);
        }
    }

    private final Supplier<LocalNode> node;
    private final Supplier<NodeDescription> description;
    private final AgentState state;
    private final AgentListener listener;
    private final TaskTable tasks;
    private final ClaimSync claims;
    private final StandbyLinks standby;
    private final Session session;
    private final LogSubscriptions logs;
    private final Optional<LogRetention> retention;
    private final String instance = RandomId.next();
    private final AtomicLong greetings = new AtomicLong();
    private final FileRequests requests = new FileRequests(this::send);

    /// @param node this node's identity
    /// @param description what each greeting reports to the leader; must not block
    /// @param volumes null on a node without an engine
    public Agent(
            Supplier<LocalNode> node,
            Supplier<NodeDescription> description,
            Executor executor,
            @Nullable LocalVolumes volumes,
            AgentState state,
            AgentListener listener,
            Surroundings around) {
        this.node = node;
        this.description = description;
        this.state = state;
        this.listener = listener;
        this.claims = new ClaimSync(() -> node.get().id(), volumes, this::send, around.timer());
        Path retained = state.logs();
        LogArchive archive = retained == null ? null : new LogArchive(retained, around.clock());
        this.retention =
                Optional.ofNullable(archive)
                        .map(each ->
                                new LogRetention(
                                        each, this::servicesWithTasks, this::send, around.timer()));
        this.tasks =
                new TaskTable(
                        executor,
                        node,
                        description,
                        this::report,
                        state.tasks(),
                        state.files() == null
                                ? TaskFiles.NONE
                                : new MemoryFiles(state.files(), requests),
                        claims,
                        retention.isPresent() ? retention.get() : LogKeeper.NONE,
                        around.timer(),
                        around.clock());
        // a generator is for one thread at a time
        this.standby =
                new StandbyLinks(
                        around.connector(),
                        around.timer(),
                        new SplittableRandom(around.random().nextLong()),
                        this::send);
        this.session =
                new Session(
                        standby,
                        around.timer(),
                        new Host(),
                        state.managers(),
                        around.random(),
                        around.pauses());
        this.logs = new LogSubscriptions(new NodeLogs(tasks, archive), session);
        if (volumes != null && retention.isPresent()) {
            volumes.beforeContainerRemoval(container -> {
                for (HeldLog log : tasks.logsIn(container)) {
                    retention.get().keepEnd(log);
                }
            });
        }
    }

    private Set<ServiceId> servicesWithTasks() {
        return tasks.services();
    }

    /// Restores the tasks of the journal, then starts connecting.
    public void start() {
        retention.ifPresent(LogRetention::start);
        tasks.restore();
        if (listener.origin() == SessionMessage.Origin.ORIGINAL) {
            tasks.proceed();
        }
        claims.start();
        session.start();
    }

    /// Sends a message on behalf of the daemon, for example {@link CertificateMessage.RenewRequest}.
    ///
    /// @return whether a session is open
    public boolean send(Message message) {
        return session.send(message);
    }

    /// Whether a session is open.
    public boolean connected() {
        return session.connected();
    }

    /// As {@link Connector#pollRejection}.
    public boolean pollRejection() {
        return standby.pollRejection();
    }

    /// The managers as last reported.
    public List<ManagerAddress> managers() {
        return session.managers();
    }

    /// As {@link Session#suggest}.
    public void suggest(List<ManagerAddress> managers) {
        session.suggest(managers);
    }

    /// Drops the session and reconnects, because the certificate or the description changed.
    public void reconnect(String why) {
        standby.clear();
        session.reconnect(why);
    }

    /// Stops all tasks, and keeps their containers and data.
    public void stopTasks() {
        tasks.shutDown();
    }

    /// Stops and forgets all tasks: the node leaves the cluster.
    public void forgetTasks() {
        retention.ifPresent(LogRetention::close);
        tasks.apply(new Assignments(true, List.of(), List.of(), List.of()));
    }

    /// The tasks that run now.
    public List<RunningTask> running() {
        return tasks.running();
    }

    /// The spec of a task on this node, which may have ended.
    public Optional<ServiceSpec> findSpec(TaskId task) {
        return tasks.findSpec(task);
    }

    /// The number of tasks on this node.
    public int taskCount() {
        return tasks.size();
    }

    /// Ends the session and releases the tasks, which keep running.
    /// For good: nothing more arrives from the leader.
    public void endSession() {
        session.close();
        standby.clear();
    }

    @Override
    public void close() {
        session.close();
        standby.clear();
        logs.close();
        tasks.close();
        retention.ifPresent(LogRetention::close);
        claims.close();
    }

    /// Intermediate states from ACCEPTED to STARTING are not sent: the batch holds only a task's latest state.
    private void report(TaskId task, TaskStatus status) {
        if (status.state() == TaskState.FAILED || status.state() == TaskState.REJECTED) {
            LOG.debug("task {} is {}: {}", task, status.state(), status.error());
        }
        session.report(task, status);
    }

    private final class Host implements SessionHost {
        @Override
        public SessionMessage.Hello hello() {
            return new SessionMessage.Hello(
                    Protocol.OLDEST,
                    Protocol.VERSION,
                    description.get(),
                    node.get().address(),
                    tasks.snapshot(),
                    listener.subscriptions(),
                    instance,
                    listener.origin(),
                    greetings.incrementAndGet());
        }

        @Override
        public void connected(SessionMessage.Welcome welcome) {
            claims.connected();
            retention.ifPresent(LogRetention::connected);
            tasks.proceed();
            listener.connected(welcome);
            listener.roleWanted(welcome.role());
        }

        @Override
        public void managers(List<ManagerAddress> managers) {
            state.saveManagers().accept(managers);
        }

        @Override
        public void disconnected(String why) {
            logs.close();
            requests.disconnected();
            claims.disconnected();
            listener.disconnected(why);
        }

        @Override
        public void received(Message message) {
            switch (message) {
                case Assignments news -> tasks.apply(news);
                case SessionMessage.Standby wanted -> standby.keep(wanted);
                case RoleMessage.RoleChange(var role) -> listener.roleWanted(role);
                case NetworkMessage.NetworkUpdate update -> listener.networks(update);
                case NetworkMessage.IngressTable table -> listener.ingress(table);
                case LogMessage.LogSubscribe spec -> logs.subscribe(spec);
                case LogMessage.LogUnsubscribe(var number) -> logs.unsubscribe(number);
                case LogMessage.LogWindow(var number, var limit) -> logs.limit(number, limit);
                case LogMessage.DiscardLogs(var service) ->
                        retention.ifPresent(each -> each.discard(service));
                case TaskMessage.FileReply reply -> requests.received(reply);
                case VolumeMessage.VolumeClaims reply -> claims.received(reply);
                case VolumeMessage.ListVolumes request -> claims.answer(request);
                case VolumeMessage.ClaimsChanged _ -> claims.changed();
                case SessionMessage.Removed(var text) -> removed(text);
                case Message.Refusal refusal -> {
                    if (refusal.code().equals("removed")) {
                        removed(refusal.text());
                    } else {
                        listener.received(refusal);
                    }
                }
                default -> listener.received(message);
            }
        }

        private void removed(String text) {
            LOG.warn("node was removed from the cluster: {}", text);
            session.close();
            standby.clear();
            forgetTasks();
            listener.removed(text);
        }
    }
}
