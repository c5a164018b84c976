package belt.daemon.testkit;

import belt.agent.task.Controller;
import belt.agent.task.Exit;
import belt.agent.task.Observation;
import belt.agent.task.TaskTemplate;
import belt.agent.task.TaskWork;
import belt.agent.usage.CgroupUsage;
import belt.core.Sha256;
import belt.engine.LogQuery;
import belt.model.ContainerSpec;
import belt.model.ContainerStatus;
import belt.model.SecretValues;
import belt.model.ServiceSpec;
import belt.model.TaskId;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// A task on a fake machine. Unless a rule of {@link FakeTasks} says otherwise, it starts at once, prints `hello` and
/// `world`, and runs until it is stopped. Its own monitor guards its state.
public final class FakeTask {
    /// A service label with the pid of a real process, which the tasks report as their own.
    public static final String PROCESS = "test.pid";

    private static final int STDOUT = 1;
    private static final int STDERR = 2;
    private static final int PID = 4711;

    private record Line(Instant at, int stream, String text) {}

    private final TaskWork work;
    private final String machine;
    private final FakeTasks rules;
    private final CompletableFuture<Exit> exit = new CompletableFuture<>();
    private final List<Line> output = new ArrayList<>();
    private volatile Consumer<String> onDelay = _ -> {};
    private volatile SecretValues stored = SecretValues.NONE;
    private boolean started;
    private boolean ended;
    private int exitCode;
    private double cpus;
    private long memoryBytes;
    private long cpuNanos;
    private long countedAt = System.nanoTime();

    FakeTask(TaskWork work, String machine, FakeTasks rules) {
        this.work = work;
        this.machine = machine;
        this.rules = rules;
    }

    public static Predicate<FakeTask> ofService(String name) {
        return task -> task.spec().name().equals(name);
    }

    /// @param image as in the service's spec
    public static Predicate<FakeTask> ofImage(String image) {
        return task -> task.spec().task().container().image().equals(image);
    }

    public static Predicate<FakeTask> onNode(String name) {
        return task -> task.node().equals(name);
    }

    public TaskId id() {
        return work.id();
    }

    /// Its service's, as it was when the task was made.
    public ServiceSpec spec() {
        return work.spec();
    }

    /// As an engine would have got it, with the stored secrets of the time when it was prepared.
    public ContainerSpec container() {
        return new TaskTemplate(work).filledSpec(stored);
    }

    /// What its agent has received.
    public TaskWork work() {
        return work;
    }

    /// The name of its node.
    public String node() {
        return machine;
    }

    public synchronized boolean isRunning() {
        return started && !ended;
    }

    /// Adds a line to its standard output.
    public synchronized void print(String line) {
        output.add(new Line(Instant.now(), STDOUT, line));
        notifyAll();
    }

    /// The same on standard error.
    public synchronized void printError(String line) {
        output.add(new Line(Instant.now(), STDERR, line));
        notifyAll();
    }

    /// Ends it as if by itself, if it runs.
    public void exit(int code) {
        synchronized (this) {
            if (!isRunning()) {
                return;
            }
            ended = true;
            exitCode = code;
            notifyAll();
        }
        exit.complete(Exit.of(code, observe()));
    }

    /// From now on it uses so many processors and so much memory; none before.
    public synchronized void use(double processors, long bytes) {
        count();
        cpus = processors;
        memoryBytes = bytes;
    }

    synchronized Optional<CgroupUsage> findUsage() {
        count();
        return Optional.of(new CgroupUsage(cpuNanos, memoryBytes)).filter(_ -> isRunning());
    }

    private synchronized void count() {
        long now = System.nanoTime();
        cpuNanos += Math.round((now - countedAt) * cpus);
        countedAt = now;
    }

    private synchronized Observation observe() {
        String real = work.spec().labels().get(PROCESS);
        if (real != null) {
            return new Observation(
                    new ContainerStatus("exec-" + work.id(), Long.parseLong(real), exitCode),
                    List.of());
        }
        String inherited = work.task().container();
        String container = inherited.isEmpty() ? Sha256.ofText(work.id().value()) : inherited;
        return new Observation(
                new ContainerStatus(container, isRunning() ? PID : 0, exitCode), List.of());
    }

    private synchronized void begin() {
        if (!started) {
            started = true;
            print("hello");
            print("world");
        }
    }

    private synchronized int printed() {
        return output.size();
    }

    /// The lines from an index on; empty at the end of the log.
    private synchronized List<Line> linesFrom(int index, boolean follow)
            throws InterruptedException {
        while (follow && !ended && output.size() == index) {
            wait();
        }
        return List.copyOf(output.subList(index, output.size()));
    }

    void reportDelay(String error) {
        onDelay.accept(error);
    }

    Controller controller() {
        return new Control();
    }

    @Override
    public String toString() {
        return work.slotName() + "@" + machine;
    }

    private final class Control implements Controller {
        @Override
        public void onDelay(Consumer<String> receiver) {
            onDelay = receiver;
        }

        @Override
        public Observation prepare() throws InterruptedException {
            rules.apply(FakeTasks.Step.PREPARE, FakeTask.this);
            stored = work.storedSecrets();
            return observe();
        }

        @Override
        public Observation start() throws InterruptedException {
            rules.apply(FakeTasks.Step.START, FakeTask.this);
            begin();
            Observation running = observe();
            rules.started(FakeTask.this);
            return running;
        }

        @Override
        public CompletionStage<Exit> exit() {
            return exit;
        }

        @Override
        public Observation stop() throws InterruptedException {
            if (isRunning()) {
                rules.apply(FakeTasks.Step.STOP, FakeTask.this);
                FakeTask.this.exit(0);
            }
            return observe();
        }

        @Override
        public void remove() {
            synchronized (FakeTask.this) {
                ended = true;
                FakeTask.this.notifyAll();
            }
        }

        @Override
        public void logs(LogQuery query, LogQuery.Sink sink) throws InterruptedException {
            int next = query.tail() < 0 ? 0 : (int) Math.max(0, printed() - query.tail());
            Instant since = query.since();
            for (List<Line> lines = linesFrom(next, query.follow());
                    !lines.isEmpty();
                    lines = linesFrom(next, query.follow())) {
                next += lines.size();
                for (Line line : lines) {
                    if (query.stdout() && (since == null || !line.at().isBefore(since))) {
                        String text =
                                (query.timestamps() ? line.at() + " " : "") + line.text() + "\n";
                        sink.line(line.stream(), text.getBytes(StandardCharsets.UTF_8));
                    }
                }
            }
        }
    }
}
