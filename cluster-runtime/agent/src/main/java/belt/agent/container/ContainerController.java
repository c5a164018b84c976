package belt.agent.container;

import belt.agent.bind.FileUser;
import belt.agent.bind.ProjectFiles;
import belt.agent.sqlite.LogCheckpoint;
import belt.agent.task.Controller;
import belt.agent.task.Exit;
import belt.agent.task.Observation;
import belt.agent.task.StartLimiter;
import belt.agent.task.TaskWork;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.engine.ContainerState;
import belt.engine.DockerEngine;
import belt.engine.EngineProblem;
import belt.engine.LogQuery;
import belt.engine.NewContainer;
import belt.model.ContainerSpec;
import belt.model.ContainerStatus;
import belt.model.PortConfig;
import belt.model.ProjectMount;
import belt.model.PullLogin;
import belt.model.SecretReferences;
import belt.model.SecretValues;
import belt.model.TaskId;
import belt.model.TaskOption;
import belt.model.TaskStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// One task as a container. The engine holds all state: the container's name contains the task's id, so a restarted
/// beltd finds it again. A task takes over the container of an earlier one by renaming it.
final class ContainerController implements Controller, ContainerWatch.Watcher {
    /// Characters of a failed health check's output that are shown.
    private static final int MAX_CHECK = 200;

    private static final Duration CLIENT_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration CLIENT_INTERVAL = Duration.ofMillis(100);

    private final TaskWork work;
    private final ContainerPlan plan;
    private final DockerEngine engine;
    private final ContainerWatch watch;
    private final ImagePulls images;
    private final @Nullable ProjectFiles projectFiles;
    private final StartLimiter startLimiter;
    private final ContainerNetworks networks;
    private final SharedNetwork sharedNetwork;
    private final CompletableFuture<Exit> exit = new CompletableFuture<>();

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();

    /// The values that this process has fetched for the container; null until then.
    private volatile @Nullable SecretValues stored;

    private volatile @Nullable String made;
    private volatile boolean watching;
    private @Nullable ContainerState last;
    private boolean gone;

    /// {@link ContainerWatch#outages} when the container was last known not to have ended; -1 if this process has never known that.
    private volatile long outages = -1;

    private volatile Consumer<String> onDelay = _ -> {};
    private volatile boolean signalled;
    private volatile boolean stopping;
    private volatile @Nullable Duration grace;

    /// The task that created the container.
    private volatile TaskId creator;

    /// Finds the log after a later task has renamed the container; empty until the container exists.
    private volatile String containerId = "";

    /// An exit up to this time ended the run of an earlier task.
    private volatile Instant inheritedAt = Instant.MIN;

    ContainerController(
            TaskWork work,
            DockerEngine engine,
            ContainerWatch watch,
            ImagePulls images,
            @Nullable ProjectFiles projectFiles,
            StartLimiter startLimiter,
            ContainerNetworks networks) {
        this.work = work;
        this.plan = new ContainerPlan(work);
        this.engine = engine;
        this.watch = watch;
        this.images = images;
        this.projectFiles = projectFiles;
        this.startLimiter = startLimiter;
        this.networks = networks;
        this.sharedNetwork = new SharedNetwork(work.spec().container(), engine, watch);
        this.creator = work.id();
        Duration requested = work.task().stopTimeout();
        this.grace = requested == null ? work.spec().container().stopGracePeriod() : requested;
    }

    @Override
    public void resume(TaskStatus status) {
        containerId = status.containerId();
        inheritedAt = status.at();
    }

    @Override
    public void stopWithin(Duration timeout) {
        grace = timeout;
    }

    @Override
    public void onDelay(Consumer<String> receiver) {
        onDelay = receiver;
    }

    @Override
    public Observation prepare() throws InterruptedException {
        Optional<ContainerState> inherited = findInherited();
        if (inherited.isPresent()
                && (inherited.get().name().equals(work.name())
                        || TaskLabels.hasValues(inherited.get(), storedSecrets()))
                && sharedNetwork.isCurrent(inherited.get())
                && (projectFiles == null
                        || projectFiles.canUpdate(
                                work.spec().container(),
                                FileUser.of(work, TaskLabels.creator(inherited.get()))))) {

            return takeOver(inherited.get());
        }
        Observation created = create();
        if (has(TaskOption.CLIENT_START)) {
            // the client may start the container as soon as the task is starting
            prepareStart(require().id());
        }
        return created;
    }

    /// A container that was removed, is broken or never ran is replaced.
    private Optional<ContainerState> findInherited() throws InterruptedException {
        if (work.task().container().isEmpty()) {
            return Optional.empty();
        }
        Optional<ContainerState> own = engine.find(work.name());
        if (own.isPresent()) {
            return own;
        }
        engine.stop(work.task().container()); // somebody may have started it manually
        return engine.find(work.task().container()).filter(state -> state.phase().equals("exited"));
    }

    /// The rename comes last, so that the container stays with the earlier task if this one is rejected.
    private Observation takeOver(ContainerState state) throws InterruptedException {
        creator = TaskLabels.creator(state);
        if (!state.name().equals(work.name())) {
            NewContainer wanted = wanted();
            if (!wanted.attachments().isEmpty()) {
                engine.networks().reconnect(state.id(), wanted.attachments());
            }
            engine.rename(state.id(), work.name());
        }
        inheritedAt = Objects.requireNonNullElse(state.finishedAt(), Instant.MIN);
        return observe(state);
    }

    private boolean awaitsRestart(ContainerState state) {
        Instant finished = state.finishedAt();
        return !creator.equals(work.id())
                && state.ended()
                && (finished == null || !finished.isAfter(inheritedAt));
    }

    private Observation create() throws InterruptedException {
        Optional<String> pullFailure =
                images.ensure(work.spec().task().container().image(), PullLogin.of(work.spec()));
        NewContainer wanted = wanted();
        try {
            String id = startLimiter.within(() -> engine.create(wanted));
            made = id;
            containerId = id;
            return new Observation(new ContainerStatus(id, 0, 0), List.of());
        } catch (BeltException.Conflict | BeltException.NotFound e) {
            // Created by an earlier attempt whose response was lost; its image may be gone.
            return observe(engine.find(work.name()).orElseThrow(() -> explained(e, pullFailure)));
        }
    }

    /// The engine says only that an image is missing, whether for a rate limit or a wrong login.
    private static BeltException explained(BeltException refusal, Optional<String> pullFailure) {
        return pullFailure.isEmpty()
                ? refusal
                : new BeltException.NotFound(
                        EngineProblem.PULL, refusal.getMessage() + ": " + pullFailure.get());
    }

    private ContainerInputs inputs() {
        return new ContainerInputs(work, creator, engine, images, projectFiles, networks);
    }

    private NewContainer wanted() throws InterruptedException {
        return sharedNetwork.join(inputs().prepare(storedSecrets()));
    }

    private SecretValues storedSecrets() throws InterruptedException {
        SecretValues known = stored;
        if (known == null) {
            known = work.storedSecrets();
            stored = known;
        }
        return known;
    }

    /// A message of the engine or of a health check as a task's error may have it. After a restart of beltd the values are unknown.
    private String withoutSecrets(String message) {
        SecretValues known = stored;
        if (known != null) {
            return known.hideIn(message);
        }
        return message.isEmpty() || SecretReferences.in(work.spec().container()).isEmpty()
                ? message
                : "the message may contain a stored secret";
    }

    @Override
    public Observation start() throws InterruptedException {
        String id = made;
        if (id == null) {
            ContainerState state = require();
            creator = TaskLabels.creator(state);
            if (awaitsRestart(state)) {
                // Before the watch begins, which would otherwise report the previous exit.
                startWithin(state.id());
            }
            listen(state.id());
            if (state.created()) {
                if (plan.attachments().size()
                        > 1) { // the container of an earlier attempt may have ended already
                    engine.connect(state.id(), wanted());
                }
                startWithin(state.id());
            }
        } else {
            listen(id);
            startWithin(id);
        }
        ContainerState started = require();
        whileRunning(started);
        Optional<IngressBypass> bypass = started.ended() ? Optional.empty() : inputs().findBypass();
        if (bypass.isPresent()) {
            bypass.get().install(started);
        }
        ContainerState running = has(TaskOption.START_UNCHECKED) ? started : awaitHealth(started);
        if (running.ended()) {
            seen(Optional.of(running)); // it may have ended before the watch was registered
        } else {
            outages = watch.outages();
        }
        return observe(running);
    }

    /// Idempotent, and also called for a container that an earlier beltd has started.
    private void whileRunning(ContainerState state) {
        if (state.pid() != 0) {
            networks.started(work.id(), state.pid());
            sharedNetwork.follow(state, exit);
        }
    }

    private void listen(String id) {
        watch.register(id, this);
        watching = true;
    }

    private void prepareStart(String id) throws InterruptedException {
        inputs().refresh(id);
        hostPorts(); // a port in use fails the task before it runs
    }

    private void startWithin(String id) throws InterruptedException {
        made = null; // if this attempt is repeated, only the engine knows its progress
        outages = watch.outages();
        if (has(TaskOption.CLIENT_START)) {
            awaitClient();
        } else {
            prepareStart(id);
            startLimiter.launch(() -> startOnce(id));
        }
    }

    private boolean has(TaskOption option) {
        return option.isSet(work.spec().container());
    }

    private void awaitClient() throws InterruptedException {
        Deadline deadline = Deadline.in(CLIENT_TIMEOUT);
        while (require().created()) {
            if (!deadline.pause(CLIENT_INTERVAL)) {
                throw new BeltException.OperationFailed(
                        EngineProblem.FAILED, "no client has started the container");
            }
        }
    }

    private boolean startOnce(String id) throws InterruptedException {
        try {
            if (creator.equals(work.id())) {
                engine.start(id);
            } else {
                engine.startAgain(id);
            }
            return true;
        } catch (BeltException.Unreachable e) {
            throw e;
        } catch (BeltException e) {
            throw new BeltException.OperationFailed(
                    EngineProblem.FAILED,
                    TaskStatus.START_FAILED + withoutSecrets(String.valueOf(e.getMessage())));
        }
    }

    private Observation observe(ContainerState state) {
        containerId = state.id();
        boolean runs = !state.ended() && !state.created();
        return plan.observe(state, runs ? hostPorts() : List.of());
    }

    private List<PortConfig> hostPorts() {
        return networks.publish(work.id(), plan.hostPorts(), plan.attachments());
    }

    private ContainerState require() throws InterruptedException {
        return engine.find(work.name())
                .orElseThrow(() ->
                        new BeltException.NotFound(
                                EngineProblem.NO_SUCH, "No such container: " + work.name()));
    }

    private ContainerState awaitHealth(ContainerState first) throws InterruptedException {
        ContainerState state = awaitUntil(first, ContainerState::unhealthy);
        if (!state.unhealthy() || state.ended()) {
            return state;
        }
        if (!has(TaskOption.KEEP_UNHEALTHY)) {
            throw new BeltException.OperationFailed(
                    EngineProblem.FAILED, endUnhealthy(state).error());
        }
        // A database may be recovering from a crash, and would start over if it were stopped.
        onDelay.accept(TaskStatus.UNHEALTHY + lastCheck(state));
        return awaitUntil(state, _ -> false);
    }

    /// Waits until the container is healthy, has ended, or meets the condition.
    private ContainerState awaitUntil(ContainerState first, Predicate<ContainerState> condition)
            throws InterruptedException {
        ContainerState state = first;
        lock.lock();
        try {
            while (state.awaitsHealth() && !condition.test(state) && !state.ended() && !gone) {
                ContainerState newer = last;
                // The watch may have inspected the container before it started, when it had no
                // health yet.
                if (newer == null || newer.created() || newer.equals(state)) {
                    changed.await();
                } else {
                    state = newer;
                }
            }
        } finally {
            lock.unlock();
        }
        return state;
    }

    @Override
    public void seen(Optional<ContainerState> container) {
        container.ifPresent(this::whileRunning);
        lock.lock();
        try {
            last = container.orElse(last);
            gone = container.isEmpty();
            changed.signalAll();
        } finally {
            lock.unlock();
        }
        if (container.isEmpty()) {
            exit.complete(new Exit(-1, "No such container: " + work.name(), Observation.NONE));
        } else if (container.get().ended()) {
            boolean interrupted;
            try {
                checkpoint(container.get());
                interrupted = wasInterrupted(container.get());
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                return;
            }
            watch.unwatch(container.get().id(), this);
            networks.release(work.id());
            exit.complete(ended(container.get(), interrupted));
        } else if (container.get().unhealthy() && !has(TaskOption.KEEP_UNHEALTHY)) {
            becameUnhealthy(container.get());
        } else {
            outages = watch.outages();
        }
    }

    @Override
    public void signalled() {
        signalled = !stopping;
    }

    /// Whether the container has ended with its engine or node, so that its exit code says nothing about its work.
    private boolean wasInterrupted(ContainerState state) throws InterruptedException {
        boolean resumes = has(TaskOption.RESUME);
        if (resumes && signalled) {
            return true;
        }
        if (outages == watch.outages() || !(resumes || work.spec().job())) {
            return false;
        }
        Instant started = Objects.requireNonNullElse(state.startedAt(), Instant.MIN);
        // The first process also tells the start of a machine that is a container.
        Optional<Instant> boot = ProcessHandle.of(1).flatMap(init -> init.info().startInstant());
        return boot.filter(started::isBefore).isPresent()
                || engine.networks().findColdStart().map(started::isBefore).orElse(outages >= 0);
    }

    private Exit ended(ContainerState state, boolean interrupted) {
        if (interrupted) {
            return new Exit(
                    -1,
                    "the container was stopped by its engine or node",
                    new Observation(new ContainerStatus(state.id(), 0, -1), List.of()));
        }
        Exit plain = Exit.of(state.exitCode(), observe(state));
        return state.error().isEmpty() || plain.error().isEmpty()
                ? plain
                : new Exit(
                        plain.code(),
                        plain.error() + ": " + withoutSecrets(state.error()),
                        plain.seen());
    }

    /// Stops a container that became unhealthy, as Swarm does, so that a replacement can start.
    private void becameUnhealthy(ContainerState state) {
        if (exit.isDone()) {
            return;
        }
        try {
            exit.complete(endUnhealthy(state));
        } catch (BeltException e) {
            exit.complete(new Exit(-1, "unhealthy container: " + e.getMessage(), Observation.NONE));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Exit endUnhealthy(ContainerState state) throws InterruptedException {
        Observation left = stop();
        int code = left.container() == null ? -1 : left.container().exitCode();
        return new Exit(
                code,
                "task: non-zero exit ("
                        + code
                        + "): dockerexec: unhealthy container"
                        + lastCheck(state),
                left);
    }

    private String lastCheck(ContainerState state) {
        return withoutSecrets(state.check())
                .lines()
                .filter(line -> !line.isBlank())
                .findFirst()
                .map(String::strip)
                .map(line -> ": " + line.substring(0, Math.min(line.length(), MAX_CHECK)))
                .orElse("");
    }

    @Override
    public CompletionStage<Exit> exit() {
        if (!watching) {
            Thread.ofVirtual().name("watch " + work.id()).start(this::beginWatch);
        }
        return exit;
    }

    /// Finds the container's id, which events refer to.
    private void beginWatch() {
        try {
            watch.watch(require().id(), this);
        } catch (BeltException.NotFound e) {
            seen(Optional.empty());
        } catch (BeltException.Unreachable e) {
            watch.later(this::exit);
        } catch (BeltException e) {
            exit.completeExceptionally(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public Observation stop() throws InterruptedException {
        stopping = true;
        Optional<ContainerState> state = engine.find(work.name());
        if (state.isEmpty()) {
            return Observation.NONE;
        }
        if (state.get().ended() || state.get().created()) {
            checkpoint(state.get());
            return observe(state.get());
        }

        engine.stop(
                state.get().id(),
                Objects.requireNonNullElse(grace, ContainerSpec.DEFAULT_STOP_GRACE_PERIOD));
        checkpoint(state.get());
        return engine.find(work.name()).map(this::observe).orElse(Observation.NONE);
    }

    /// Precedes the report that the task has ended, after which its data may be moved or given to another container.
    private void checkpoint(ContainerState state) throws InterruptedException {
        if (work.spec().container().mounts().stream()
                .anyMatch(mount ->
                        !mount.readOnly()
                                && (mount.createMountpoint()
                                        || mount.source().contains(ProjectMount.VOLUME_INFIX)))) {
            new LogCheckpoint(engine.volumes()).runIfReadable(state.id());
        }
    }

    @Override
    public void remove() throws InterruptedException {
        networks.release(work.id());
        Optional<ContainerState> state = engine.find(work.name());
        if (state.isPresent()) {
            creator = TaskLabels.creator(state.get());
            watch.unwatch(state.get().id(), this);
            engine.remove(state.get().id());
        } else if (!engine.list(TaskLabels.TASK_ID + "=" + creator).isEmpty()) {
            return; // another task has the container, and needs its name files
        }
        inputs().nameFiles().ifPresent(NameFiles::delete);
    }

    @Override
    public boolean hasTerminal() {
        return work.spec().container().tty();
    }

    @Override
    public boolean ownsLog() throws InterruptedException {
        return engine.find(work.name()).isPresent();
    }

    @Override
    public void logs(LogQuery query, LogQuery.Sink sink) throws InterruptedException {
        // a task that was rejected before it had a container has written nothing
        Optional<ContainerState> container =
                engine.find(containerId.isEmpty() ? work.name() : containerId);
        if (container.isPresent()) {
            boolean own = container.get().name().equals(work.name());
            engine.logs(container.get(), own ? query : query.withoutFollow(), sink);
        }
    }
}
