package belt.agent.exec;

import belt.agent.problem.AgentProblem;
import belt.agent.task.Controller;
import belt.agent.task.Exit;
import belt.agent.task.Observation;
import belt.agent.task.ResolvConf;
import belt.agent.task.StartLimiter;
import belt.agent.task.TaskWork;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.engine.LogQuery;
import belt.linux.CgroupLimits;
import belt.linux.ControlGroup;
import belt.linux.ProcessId;
import belt.linux.ProcessNamespaces;
import belt.model.ContainerSpec;
import belt.model.ContainerStatus;
import belt.model.Signal;
import belt.model.route.ProxyLabels;
import belt.overlay.kernel.TaskNetworks.Joined;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs one task as a process. All state that must survive a restart of beltd is in the task's folder and the kernel.
final class ExecController implements Controller, ExecWatch.Watched {
    private static final Logger LOG = LoggerFactory.getLogger(ExecController.class);
    private static final Duration START_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);
    private static final Duration LINGER_INTERVAL = Duration.ofMillis(500);

    private final TaskWork work;
    private final ExecFolder folder;
    private final ControlGroup group;
    private final ExecWatch watch;
    private final StartLimiter startLimiter;
    private final ExecNetwork network;
    private volatile boolean unlisted;
    private final CompletableFuture<Exit> exit = new CompletableFuture<>();
    private volatile boolean drained;

    ExecController(
            TaskWork work,
            ExecFolder folder,
            ControlGroup group,
            ExecWatch watch,
            StartLimiter startLimiter,
            ExecNetwork network) {
        this.work = work;
        this.folder = folder;
        this.group = group;
        this.watch = watch;
        this.startLimiter = startLimiter;
        this.network = network;
    }

    @Override
    public Observation prepare() throws InterruptedException {
        var plan = new ExecPlan(work);
        plan.requireProgram();
        if (work.hasFiles()) {
            work.files().place(work);
        }
        if (!folder.prepared()) {
            folder.create(network.choosePorts(work));
        }
        return observe(0);
    }

    @Override
    public Observation start() throws InterruptedException {
        if (!folder.started()) {
            var plan = new ExecPlan(work, work.storedSecrets());
            startLimiter.launch(() -> {
                launch(plan);
                return true;
            });
        }
        // a process that lives is on its way, however slow the machine; a stop interrupts this
        while (!folder.reachedProgram() && folder.process().isPresent()) {
            Deadline.in(POLL_INTERVAL).pause(POLL_INTERVAL);
        }
        watch.watch(this);
        AwaitedPort.await(work, folder);
        return observe(0);
    }

    private void launch(ExecPlan plan) throws InterruptedException {
        List<Path> groups = makeGroup(plan.limits());
        Joined joined = network.join(work, folder.ports()).orElse(null);
        if (joined != null) {
            folder.write(ExecFolder.RESOLVER, ResolvConf.of(work, joined.nameServer()));
        }
        folder.write(
                ExecFolder.RUN,
                plan.runScript(
                        folder.folder(), groups, joined == null ? null : joined.namespace()));
        Path files = work.hasFiles() ? work.files().place(work) : null;
        folder.write(ExecFolder.INIT, plan.initScript(folder.folder(), files, joined != null));
        folder.write(ExecFolder.PROGRAM, plan.programScript(folder.folder()));
        // --fork: the process is never a child of beltd, neither before nor after a restart
        var builder =
                new ProcessBuilder(
                        "setsid", "--fork", "sh", folder.file(ExecFolder.RUN).toString());
        builder.environment().clear();
        builder.environment()
                .putAll(
                        plan.environment(
                                network.listeningPorts(work, folder.ports()).environment()));
        builder.redirectInput(new File("/dev/null"));
        builder.redirectOutput(ProcessBuilder.Redirect.appendTo(folder.file("out").toFile()));
        builder.redirectError(ProcessBuilder.Redirect.appendTo(folder.file("err").toFile()));
        int status;
        try {
            status = builder.start().waitFor();
        } catch (IOException e) {
            throw new BeltException.OperationFailed(
                    AgentProblem.EXEC_START,
                    "the process of " + work.name() + " cannot be started",
                    e);
        }
        boolean noted = Deadline.in(START_TIMEOUT).await(POLL_INTERVAL, folder::started);
        if (status != 0 || !noted) {
            throw new BeltException.OperationFailed(
                    AgentProblem.EXEC_START,
                    "the process of " + work.name() + " could not enter its control group");
        }
    }

    /// Without limits, a host that does not allow control groups is sufficient.
    private List<Path> makeGroup(CgroupLimits limits) {
        try {
            group.create(limits);
            return group.folders();
        } catch (BeltException e) {
            if (!limits.equals(CgroupLimits.NONE)) {
                throw e;
            }
            LOG.warn("task {} runs without a control group: {}", work.name(), e.getMessage());
            return List.of();
        }
    }

    @Override
    public CompletionStage<Exit> exit() {
        if (folder.started() && group.exists()) {
            group.thaw(); // beltd may have died while it truncated the log
        }
        watch.watch(this);
        return exit;
    }

    @Override
    public ExecFolder folder() {
        return folder;
    }

    @Override
    public Optional<ControlGroup> group() {
        return group.exists() ? Optional.of(group) : Optional.empty();
    }

    @Override
    public void ended(int code) {
        drained = true;
        var end = Exit.of(code, observe(code));
        if (!network.isOwn(work)) {
            exit.complete(end);
            return;
        }
        Thread.ofVirtual() // other processes are being watched meanwhile
                .name("exec-end")
                .start(() -> {
                    try {
                        network.leave(work.id().value());
                    } catch (BeltException | InterruptedException e) {
                        LOG.warn("cannot remove the network of {} yet", work.name(), e);
                    } finally {
                        exit.complete(end);
                    }
                });
    }

    @Override
    public Observation stop() throws InterruptedException {
        if (!folder.started()) {
            return observe(0);
        }
        if (folder.exitCode().isEmpty()) {
            Duration grace = work.spec().task().container().stopGracePeriod();
            int signal = Signal.number(work.spec().task().container().stopSignal());
            Optional<ProcessId> program = program();
            program.ifPresent(process -> process.signal(signal));
            if (work.spec().container().labels().containsKey(ProxyLabels.LINGERS)) {
                linger(program, signal);
            } else {
                Deadline.in(grace == null ? ContainerSpec.DEFAULT_STOP_GRACE_PERIOD : grace)
                        .await(POLL_INTERVAL, () -> folder.exitCode().isPresent());
            }
        }
        killAll();
        network.leave(work.id().value());
        return observe(folder.exitCode().orElse(128 + Signal.KILL));
    }

    /// A replaced proxy keeps its WebSockets open for as long as the leader allows. The stop signal is repeated, because a proxy that is
    /// still starting can miss it and would then never exit.
    private void linger(Optional<ProcessId> found, int signal) throws InterruptedException {
        Optional<ProcessId> program = found;
        while (!unlisted && folder.exitCode().isEmpty() && folder.process().isPresent()) {
            Deadline.in(LINGER_INTERVAL).pause(LINGER_INTERVAL);
            program = program.or(this::program);
            program.ifPresent(process -> process.signal(signal));
        }
    }

    @Override
    public void unlisted() {
        unlisted = true;
    }

    private void killAll() throws InterruptedException {
        Optional<ProcessId> top = folder.process();
        if (group.exists()) {
            group.kill(KILL_TIMEOUT);
        } else {
            top.ifPresent(process -> process.signal(Signal.KILL)); // --kill-child kills the rest
        }
        Deadline.in(KILL_TIMEOUT).await(POLL_INTERVAL, () -> folder.process().isEmpty());
    }

    @Override
    public void remove() throws InterruptedException {
        watch.unwatch(this);
        clear(folder, group, network);
    }

    /// Kills a task's processes and removes everything that belongs to it.
    static void clear(ExecFolder folder, ControlGroup group, ExecNetwork network)
            throws InterruptedException {
        folder.process().ifPresent(process -> process.signal(Signal.KILL));
        if (group.exists()) {
            group.kill(KILL_TIMEOUT);
            group.remove(KILL_TIMEOUT);
        }
        network.leave(folder.folder().getFileName().toString());
        folder.delete();
    }

    /// The program's pid on the host: the child of the namespaces' first process that has the recorded inner pid.
    private Optional<ProcessId> program() {
        Optional<ProcessId> top = folder.process();
        OptionalInt inner = folder.innerPid();
        if (top.isEmpty() || inner.isEmpty()) {
            return Optional.empty();
        }
        int depth = ProcessNamespaces.of(top.get().pid()).depth() + 1;
        return ProcessHandle.of(top.get().pid()).stream()
                .flatMap(ProcessHandle::descendants)
                .filter(each -> {
                    var numbers = ProcessNamespaces.of(each.pid());
                    return numbers.depth() == depth && numbers.pids().getLast() == inner.getAsInt();
                })
                .flatMap(each -> ProcessId.find(each.pid()).stream())
                .findFirst();
    }

    private Observation observe(int code) {
        boolean over = folder.exitCode().isPresent();
        long pid = over ? 0 : program().map(ProcessId::pid).orElse(0L);
        return new Observation(
                new ContainerStatus("exec-" + work.id(), pid, code),
                over || !folder.started() ? List.of() : folder.ports().ports());
    }

    @Override
    public void logs(LogQuery query, LogQuery.Sink sink) throws InterruptedException {
        new LogReader(new TaskLog(folder.folder()), () -> drained || !folder.started())
                .read(query, sink);
    }
}
