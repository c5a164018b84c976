package belt.agent.task;

import belt.agent.ingress.PrivatePorts;
import belt.agent.timer.Timer;
import belt.api.TaskMessage.AssignedTask;
import belt.api.TaskMessage.Assignments;
import belt.api.TaskMessage.TaskUpdate;
import belt.core.BeltException;
import belt.model.NodeDescription;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.TaskId;
import belt.model.TaskState;
import belt.model.TaskStatus;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// All tasks of this node. The lock guards the maps; lock order: this lock, then a runner's.
public final class TaskTable implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TaskTable.class);

    /// Delays of repeated cleanups. The engine may still be creating a container that a killed beltd requested: it
    /// appears late.
    private static final List<Duration> SWEEP_AGAIN =
            List.of(Duration.ofSeconds(10), Duration.ofSeconds(30), Duration.ofSeconds(90));

    private record SpecKey(ServiceId service, long version) {}

    private final Executor executor;
    private final Supplier<LocalNode> node;
    private final ResourceShares shares;
    private final TaskFiles files;
    private final TaskJournal journal;
    private final Timer timer;
    private final InstantSource clock;
    private final TaskRunner.Surroundings around;
    private final ReentrantLock lock = new ReentrantLock();
    private final Map<TaskId, TaskRunner> runners = new HashMap<>();
    private final Map<SpecKey, ServiceSpec> specs = new HashMap<>();
    private final Set<TaskId> listed = new HashSet<>();
    private volatile List<Timer.Planned> sweeps = List.of();

    public TaskTable(
            Executor executor,
            Supplier<LocalNode> node,
            Supplier<NodeDescription> description,
            StatusSink sink,
            TaskJournal journal,
            TaskFiles files,
            VolumeCheck volumes,
            LogKeeper logs,
            Timer timer,
            InstantSource clock) {
        this.executor = executor;
        this.node = node;
        this.journal = journal;
        this.files = files;
        this.timer = timer;
        this.clock = clock;
        this.shares = new ResourceShares(description, journal);
        var ports = new PrivatePorts(timer);
        this.around =
                new TaskRunner.Surroundings(
                        (task, status) -> {
                            if (status.state().terminal()) {
                                shares.release(task);
                                ports.release(task);
                            }
                            sink.report(task, status);
                        },
                        journal,
                        timer,
                        clock,
                        new StoppingTasks(StoppingTasks.TIMEOUT),
                        new VolumeGate(volumes, executor, this::allRunners),
                        ports,
                        logs);
    }

    /// Lets the restored tasks continue. Has no effect on those that already do.
    public void proceed() {
        allRunners().forEach(TaskRunner::begin);
    }

    /// Stops all tasks without removing them.
    public void shutDown() {
        allRunners().forEach(TaskRunner::shutDown);
    }

    /// Reads the tasks of the journal, which wait for {@link #proceed}.
    public void restore() {
        var resumed = new ArrayList<TaskRunner>();
        lock.lock();
        try {
            for (TaskJournal.Held entry : journal.tasks()) {
                var work = new TaskWork(entry.task(), entry.spec(), node.get(), shares, files);
                TaskRunner runner = runner(work, entry.status());
                runners.put(work.id(), runner);
                listed.add(work.id());
                specs.put(key(entry.task()), entry.spec());
                resumed.add(runner);
            }
        } finally {
            lock.unlock();
        }

        if (!resumed.isEmpty()) {
            LOG.info("restored {} tasks after restart", resumed.size());
        }
    }

    /// Applies the leader's assignments.
    public void apply(Assignments news) {
        var begun = new ArrayList<TaskRunner>();
        lock.lock();
        try {
            news.specs().forEach(s -> specs.put(new SpecKey(s.serviceId(), s.version()), s.spec()));
            if (news.full()) {
                dropUnlisted(news.tasks());
            }
            for (AssignedTask task : news.tasks()) {
                TaskRunner runner = runners.get(task.id());
                listed.add(task.id());
                if (runner != null) {
                    runner.desire(task);
                } else {
                    add(task).ifPresent(begun::add);
                }
            }
            news.removed().forEach(this::drop);
            if (listed.isEmpty()) {
                specs.clear(); // the leader clears its record of sent specs at the same point
            }
        } finally {
            lock.unlock();
        }
        around.logs().tasksChanged();
        begun.forEach(TaskRunner::begin);
        if (news.full()) {
            sweep();
            sweeps.forEach(Timer.Planned::cancel);
            sweeps = SWEEP_AGAIN.stream().map(delay -> timer.after(delay, this::sweep)).toList();
        }
    }

    /// The status of every task that the leader has not removed.
    public List<TaskUpdate> snapshot() {
        lock.lock();
        try {
            return listed.stream()
                    .map(runners::get)
                    .filter(java.util.Objects::nonNull)
                    .map(runner -> new TaskUpdate(runner.id(), runner.status()))
                    .toList();
        } finally {
            lock.unlock();
        }
    }

    /// The tasks that run now.
    public List<RunningTask> running() {
        lock.lock();
        try {
            return runners.values().stream()
                    .flatMap(runner -> runner.findRunning().stream())
                    .toList();
        } finally {
            lock.unlock();
        }
    }

    /// The spec of a task on this node, which may have ended.
    public Optional<ServiceSpec> findSpec(TaskId id) {
        return allRunners().stream()
                .filter(runner -> runner.id().equals(id))
                .map(runner -> runner.work().spec())
                .findFirst();
    }

    public Optional<HeldLog> findLog(TaskId id) {
        lock.lock();
        try {
            return Optional.ofNullable(runners.get(id)).flatMap(TaskRunner::findLog);
        } finally {
            lock.unlock();
        }
    }

    /// The logs of a service's tasks, including those being removed.
    public List<HeldLog> logsOf(ServiceId service) {
        return allRunners().stream()
                .filter(runner -> runner.work().task().serviceId().equals(service))
                .flatMap(runner -> runner.findLog().stream())
                .toList();
    }

    /// The logs of the ended tasks that have run in a container, given by ID or name.
    public List<HeldLog> logsIn(String container) {
        return allRunners().stream()
                .flatMap(runner -> runner.findLog().stream())
                .filter(HeldLog::ended)
                .filter(log -> log.id().equals(container) || log.work().name().equals(container))
                .toList();
    }

    /// The services that have tasks here, including those being removed.
    public Set<ServiceId> services() {
        return allRunners().stream()
                .map(runner -> runner.work().task().serviceId())
                .collect(Collectors.toSet());
    }

    /// The number of tasks on this node, including those being removed.
    public int size() {
        lock.lock();
        try {
            return runners.size();
        } finally {
            lock.unlock();
        }
    }

    /// Releases all tasks, which keep running.
    @Override
    public void close() {
        sweeps.forEach(Timer.Planned::cancel);
        lock.lock();
        try {
            runners.values().forEach(TaskRunner::abandon);
            around.ports().close();
        } finally {
            lock.unlock();
        }
    }

    private static SpecKey key(AssignedTask task) {
        return new SpecKey(task.serviceId(), task.specVersion());
    }

    private Optional<TaskRunner> add(AssignedTask task) {
        ServiceSpec spec = specs.get(key(task));
        if (spec == null) {
            LOG.error(
                    "ignoring task {}: version {} of service {} is missing",
                    task.id(),
                    task.specVersion(),
                    task.serviceId());
            return Optional.empty();
        }
        TaskStatus assigned = TaskStatus.of(TaskState.ASSIGNED, clock.instant());
        TaskRunner runner = runner(new TaskWork(task, spec, node.get(), shares, files), assigned);
        runners.put(task.id(), runner);
        journal.assigned(task, spec);
        if (runner.status().state().terminal()) {
            journal.status(task.id(), runner.status());
            around.sink().report(task.id(), runner.status());
        }
        return Optional.of(runner);
    }

    private TaskRunner runner(TaskWork work, TaskStatus status) {
        @Nullable Controller controller = null;
        TaskStatus begin = status;
        try {
            controller = executor.controller(work);
            controller.resume(status);
        } catch (BeltException e) {
            LOG.info("task {} rejected: {}", work.name(), e.getMessage());
            if (!status.state().terminal()) {
                boolean early = status.state().before(TaskState.STARTING);
                begin =
                        new TaskStatus(
                                early ? TaskState.REJECTED : TaskState.FAILED,
                                clock.instant(),
                                "resolving controller failed",
                                String.valueOf(e.getMessage()),
                                status.container(),
                                List.of());
            }
        }
        return new TaskRunner(work, controller, begin, around, () -> forget(work.id()));
    }

    private void dropUnlisted(List<AssignedTask> tasks) {
        var wanted = new HashSet<TaskId>();
        tasks.forEach(task -> wanted.add(task.id()));
        listed.stream().filter(id -> !wanted.contains(id)).toList().forEach(this::drop);
    }

    private void drop(TaskId id) {
        listed.remove(id);
        TaskRunner runner = runners.get(id);
        if (runner != null) {
            runner.remove();
        }
    }

    private void forget(TaskId id) {
        lock.lock();
        try {
            runners.remove(id);
            shares.release(id);
        } finally {
            lock.unlock();
        }
        around.logs().tasksChanged();
    }

    /// Checks the table for each leftover, since tasks may arrive during the sweep.
    private void sweep() {
        Thread.ofVirtual()
                .name("sweep")
                .start(() -> {
                    try {
                        executor.sweep(this::holds);
                        files.sweep(this::holds);
                    } catch (BeltException e) {
                        LOG.info(
                                "cleanup of former tasks failed, retrying later: {}",
                                e.getMessage());
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                });
    }

    private boolean holds(TaskId id) {
        lock.lock();
        try {
            return runners.containsKey(id);
        } finally {
            lock.unlock();
        }
    }

    private List<TaskRunner> allRunners() {
        lock.lock();
        try {
            return List.copyOf(runners.values());
        } finally {
            lock.unlock();
        }
    }
}
