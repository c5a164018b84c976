package belt.http.swarm.log;

import belt.model.LineTimestamp;
import belt.model.LogOrigin;
import belt.model.NodeId;
import belt.model.RetainedLogs;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.Task;
import belt.model.TaskId;
import belt.model.TaskState;
import belt.store.Change;
import belt.store.Store;
import belt.store.Watch;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Follows the logs of a service or task across updates, restarts and reconnections of nodes.
///
/// Each container has its own subscription. A subscription can end before its task does, because the container has not started yet or the
/// node has disconnected. It is then reopened after the last timestamp that was received, so that no line is lost or repeated.
///
/// One thread calls {@link #run}. The dispatcher's thread only writes the volatile fields of a subscription.
final class LogFollower {
    private final Store store;
    private final LogSource source;
    private final LogSource.Request request;
    private final LogLines lines;
    private final ServiceId service;
    private final @Nullable TaskId onlyTask;
    private final Instant startedAt;
    private final Map<TaskId, Subscription> subscriptions = new LinkedHashMap<>();
    private final Map<String, Subscription> byLog = new HashMap<>();
    private volatile int taskCount = 1;

    /// @param onlyTask null to follow all current and future tasks of the service
    LogFollower(
            Store store,
            LogSource source,
            LogSource.Request request,
            LogLines lines,
            ServiceId service,
            @Nullable TaskId onlyTask,
            Instant startedAt) {
        this.store = store;
        this.source = source;
        this.request = request;
        this.lines = lines;
        this.service = service;
        this.onlyTask = onlyTask;
        this.startedAt = startedAt;
    }

    /// Runs until the thread is interrupted, this manager loses its leadership, or no more output can follow.
    ///
    /// @param retryInterval the time between attempts to reopen subscriptions
    void run(BooleanSupplier leading, Duration retryInterval) throws InterruptedException {
        var initial = new ArrayList<Task>();
        var backlog = new Backlog();
        try (Watch watch =
                store.watch(view -> initial.addAll(view.tasksOf(service)), Change.OfTask.class)) {
            backlog.open(initial);
            initial.forEach(task ->
                    observe(task, task.state().before(TaskState.STARTING) ? -1 : request.tail()));
            boolean wasComplete = false;
            while (leading.getAsBoolean()) {
                subscriptions.values().removeIf(Subscription::isObsolete);
                byLog.values().removeIf(Subscription::isObsolete);
                subscriptions.values().forEach(Subscription::openIfNeeded);
                // Checked twice, because a job creates its next task just after the last one ended.
                boolean complete = !backlog.open && isComplete();
                if (complete && wasComplete) {
                    lines.end(
                            Stream.concat(
                                            backlog.errors.stream(),
                                            subscriptions.values().stream()
                                                    .flatMap(each -> each.errors.stream()))
                                    .distinct()
                                    .toList());
                    return;
                }
                wasComplete = complete;
                observeFor(watch, retryInterval);
            }
        } finally {
            backlog.cancel();
            subscriptions.values().forEach(Subscription::cancel);
            lines.end(List.of("this manager is no longer the leader"));
        }
    }

    private void observeFor(Watch watch, Duration time) throws InterruptedException {
        long end = System.nanoTime() + time.toNanos();
        for (long left = time.toNanos(); left > 0; left = end - System.nanoTime()) {
            for (Change change : Objects.requireNonNull(watch.next(Duration.ofNanos(left)))) {
                if (change instanceof Change.OfTask(var before, var after)) {
                    if (after != null) {
                        observe(after, -1);
                    } else if (before != null && subscriptions.containsKey(before.id())) {
                        subscriptions.get(before.id()).removed = true;
                    }
                }
            }
        }
    }

    private void observe(Task task, long tail) {
        if (task.serviceId().equals(service) && (onlyTask == null || onlyTask.equals(task.id()))) {
            Subscription subscription =
                    subscriptions.computeIfAbsent(task.id(), _ -> new Subscription(task, tail));
            if (!task.state().before(TaskState.STARTING)) {
                Subscription shared = byLog.putIfAbsent(logOf(task), subscription);
                if (shared != null && !shared.task.id().equals(task.id())) {
                    if (task.number() < shared.task.number()) {
                        subscriptions.remove(task.id());
                        return;
                    }
                    subscription.cancel();
                    subscription = shared;
                    subscriptions.remove(shared.task.id());
                    subscriptions.put(task.id(), shared);
                    shared.openedAfterExit = false;
                }
            }
            taskCount = subscriptions.size();
            subscription.task = task;
            subscription.removed = false;
            subscription.openIfNeeded();
        }
    }

    /// Identifies a task's log. Tasks that run in the same container share it.
    static String logOf(Task task) {
        String container = task.status().containerId();
        return container.isEmpty() ? task.id().value() : container;
    }

    /// The tasks that have a node, by node.
    static Map<NodeId, List<TaskId>> byNode(Collection<Task> tasks) {
        var byNode = new HashMap<NodeId, List<TaskId>>();
        for (Task task : tasks) {
            NodeId node = task.nodeId();
            if (node != null) {
                byNode.computeIfAbsent(node, _ -> new ArrayList<>()).add(task.id());
            }
        }
        return byNode;
    }

    private boolean isComplete() {
        boolean expectsTasks =
                onlyTask == null
                        && store.read(view -> view.service(service))
                                .map(Service::spec)
                                .filter(spec -> !spec.mode().isJob() || spec.schedule().isPresent())
                                .isPresent();
        return !expectsTasks && subscriptions.values().stream().allMatch(Subscription::isFinished);
    }

    /// The retained logs, which are read once.
    private final class Backlog implements LogSource.Sink {
        private long number;
        private volatile boolean open;
        private volatile List<String> errors = List.of();

        void open(List<Task> followed) {
            RetainedLogs wanted = request.retained();
            if (wanted != null) {
                open = true;
                var once =
                        new LogSource.Request(
                                false,
                                request.stdout(),
                                request.stderr(),
                                request.timestamps(),
                                request.since(),
                                -1,
                                new RetainedLogs(
                                        service, wanted.until(), wanted.tail(), byNode(followed)));
                number = source.open(Map.of(), List.of(), once, this);
            }
        }

        void cancel() {
            if (open) {
                source.cancel(number);
            }
        }

        @Override
        public void chunk(LogOrigin origin, int stream, byte[] data) {
            lines.chunk(origin, stream, data);
        }

        @Override
        public void whenReady(IntConsumer grant) {
            lines.whenReady(bytes -> grant.accept(bytes / 2));
        }

        @Override
        public void end(List<String> missing) {
            errors = List.copyOf(missing);
            open = false;
        }
    }

    private final class Subscription implements LogSource.Sink {
        private final long tail;
        private volatile Task task;
        private volatile TaskId openedFor;
        private long number;
        private boolean openedBefore;
        private boolean openedAfterExit;
        private boolean removed;
        private volatile boolean open;
        private volatile List<String> errors = List.of();
        private volatile @Nullable Instant latest;

        Subscription(Task task, long tail) {
            this.task = task;
            this.tail = tail;
            this.openedFor = task.id();
        }

        boolean isObsolete() {
            return removed && !open;
        }

        boolean isFinished() {
            return !open && task.state().terminal() && (openedAfterExit || task.nodeId() == null);
        }

        void openIfNeeded() {
            NodeId node = task.nodeId();
            if (open
                    || removed
                    || openedAfterExit
                    || node == null
                    || task.state().before(TaskState.STARTING)) {
                return;
            }
            var next =
                    new LogSource.Request(
                            true,
                            request.stdout(),
                            request.stderr(),
                            true,
                            since(),
                            openedBefore ? -1 : tail,
                            null);
            openedBefore = true;
            openedFor = task.id();
            openedAfterExit = task.state().terminal();
            open = true;
            number = source.open(Map.of(node, List.of(task.id())), List.of(), next, this);
        }

        private @Nullable Instant since() {
            Instant last = latest;
            if (last != null) {
                return last.plusNanos(1);
            }
            return openedBefore && tail >= 0 ? startedAt : request.since();
        }

        void cancel() {
            if (open) {
                source.cancel(number);
            }
        }

        @Override
        public void chunk(LogOrigin origin, int stream, byte[] data) {
            Optional<LineTimestamp> stamp = LineTimestamp.find(data);
            Instant last = latest;
            if (stamp.isPresent() && (last == null || stamp.get().time().isAfter(last))) {
                latest = stamp.get().time();
            }
            int skip = request.timestamps() ? 0 : stamp.map(LineTimestamp::length).orElse(0);
            Long slot = request.retained() == null ? null : task.slot();
            lines.chunk(
                    new LogOrigin(origin.node(), origin.task(), slot),
                    stream,
                    Arrays.copyOfRange(data, skip, data.length));
        }

        @Override
        public void whenReady(IntConsumer grant) {
            lines.whenReady(bytes -> grant.accept(bytes / taskCount));
        }

        @Override
        public void end(List<String> missing) {
            if (missing.isEmpty()) {
                lines.flush(openedFor);
            }
            errors = List.copyOf(missing);
            open = false;
        }
    }
}
