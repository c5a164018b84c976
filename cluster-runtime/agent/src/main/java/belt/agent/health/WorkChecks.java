package belt.agent.health;

import belt.engine.EngineChecks;
import belt.model.NodeCondition.Kind;
import belt.overlay.names.ResolverFile;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The checks of a machine's jobs. They run on platform threads: a stalled disk would block a carrier of all virtual threads, and the
/// thread that counts the time must continue when those are blocked.
public final class WorkChecks implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WorkChecks.class);
    private static final Duration OFTEN = Duration.ofSeconds(5);
    private static final Duration DEFAULT_INTERVAL = Duration.ofSeconds(30);

    /// Limits the trials that a service with a wrong command causes.
    private static final Duration BETWEEN_TRIALS = Duration.ofSeconds(30);

    private static final Duration NAME_TIMEOUT = Duration.ofSeconds(3);
    private static final int DNS_PORT = 53;
    private static final int NAPS = 5;
    private static final long NAP_MILLIS = 10;

    private final NodeConditions conditions;
    private final List<CheckRunner> runners = new CopyOnWriteArrayList<>();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread thread = Thread.ofPlatform().name("checks").daemon().unstarted(this::run);
    private volatile Supplier<List<InetSocketAddress>> managers = List::of;
    private volatile Supplier<Set<String>> peers = Set::of;

    /// @param directories those that beltd writes to
    public WorkChecks(NodeConditions conditions, List<Path> directories) {
        this.conditions = conditions;
        for (Path directory : directories) {
            addDirectory(directory, () -> HostProbes.writeToExisting(directory));
        }
        add(WorkCheck.periodic(Kind.TASK_START, "starting a thread", DEFAULT_INTERVAL, () -> {}));
        add(
                WorkCheck.periodic(
                        Kind.CONNECTIONS,
                        "opening a TCP connection",
                        DEFAULT_INTERVAL,
                        new ConnectionProbe(
                                () -> managers.get(), () -> peers.get(), ConnectionProbe::open)));
    }

    public void addEngine(EngineChecks engine) {
        add(
                new WorkCheck(
                        Kind.ENGINE,
                        "a request that needs containerd (docker info)",
                        OFTEN,
                        engine::isAnswerDoubted,
                        engine::started,
                        engine::ask));
        add(
                new WorkCheck(
                        Kind.TASK_START,
                        "starting a trial container",
                        BETWEEN_TRIALS,
                        engine::takeStartDoubt,
                        engine::started,
                        engine::tryStart));
        addOutcome(
                Kind.TASK_START, "starting a task in time", engine::checkStarts, engine::started);
        Stream.of("/var/lib/containerd", "/run/containerd", "/run/docker")
                .map(Path::of)
                .forEach(directory -> addDirectory(directory, () -> HostProbes.write(directory)));
        // Known once the engine has described itself.
        add(
                WorkCheck.periodic(
                        Kind.STORAGE,
                        "writing to Docker's data directory",
                        DEFAULT_INTERVAL,
                        () -> writeData(engine.findDataRoot())));
    }

    private static void writeData(Optional<Path> root) throws IOException {
        for (Path directory :
                root.map(path -> List.of(path, path.resolve("volumes"))).orElse(List.of())) {
            try {
                HostProbes.write(directory);
            } catch (IOException e) {
                throw new IOException(directory + ": " + e.getMessage(), e);
            }
        }
    }

    /// @param trouble why the kernel lacks the node's network state; empty if it has it. Must not block
    /// @param answering the addresses of the nodes whose tasks answer pings
    /// @param cutOff see {@link OverlayProbe}
    public void addNetworks(
            Supplier<String> trouble,
            Supplier<Set<String>> answering,
            Supplier<Set<String>> cutOff) {
        peers = answering;
        var overlay = new OverlayProbe(cutOff, ConnectionProbe::open);
        add(
                new WorkCheck(
                        Kind.CONNECTIONS,
                        "reaching the tasks of other nodes",
                        OFTEN,
                        overlay::isDoubted,
                        () -> 0,
                        overlay));
        addOutcome(Kind.NETWORK_STATE, "programming the kernel", trouble, () -> 0);
        add(
                WorkCheck.periodic(
                        Kind.NAMES,
                        "asking the name servers of /etc/resolv.conf",
                        DEFAULT_INTERVAL,
                        new NameServerProbe(WorkChecks::nameServers, NAME_TIMEOUT)));
    }

    /// Checks a job by its real work.
    private void addOutcome(
            Kind kind, String job, Supplier<String> trouble, LongSupplier successes) {
        add(
                new WorkCheck(
                        kind,
                        job,
                        OFTEN,
                        () -> !trouble.get().isEmpty(),
                        successes,
                        () -> requireNone(trouble.get())));
    }

    private static void requireNone(String trouble) throws IOException {
        if (!trouble.isEmpty()) {
            throw new IOException(trouble);
        }
    }

    private static List<InetSocketAddress> nameServers() {
        return ResolverFile.HOST.file().toFile().exists()
                ? ResolverFile.HOST.of("").stream()
                        .map(each -> new InetSocketAddress(each, DNS_PORT))
                        .toList()
                : List.of();
    }

    /// @param others the other managers while the node has a session; otherwise empty
    public void connectTo(Supplier<List<InetSocketAddress>> others) {
        managers = others;
    }

    /// Whether the process gets a descriptor and a port now.
    public static boolean canOpenSocket() {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException _) {
            return false;
        }
    }

    private void addDirectory(Path directory, WorkCheck.Probe probe) {
        add(WorkCheck.periodic(Kind.STORAGE, "writing to " + directory, DEFAULT_INTERVAL, probe));
    }

    private void add(WorkCheck check) {
        runners.add(
                new CheckRunner(
                        check,
                        conditions,
                        probe -> Thread.ofPlatform().name("probe").daemon().start(probe)));
    }

    public void start() {
        thread.start();
    }

    private void run() {
        while (true) {
            // Waking up every second would cost more than the probes.
            Duration rest =
                    runners.stream().allMatch(CheckRunner::isResting)
                            ? OFTEN.minus(CheckRunner.TICK)
                            : Duration.ZERO;
            long before = System.nanoTime();
            try {
                if (awaitTick(rest)) {
                    return;
                }
            } catch (InterruptedException _) {
                return;
            }
            Duration delay =
                    Duration.ofNanos(System.nanoTime() - before)
                            .minus(CheckRunner.TICK)
                            .minus(rest);
            for (CheckRunner runner : runners) {
                try {
                    runner.rest(rest);
                    runner.tick(delay);
                } catch (RuntimeException | OutOfMemoryError e) { // the other checks continue
                    LOG.warn("a check of this node failed", e);
                }
            }
        }
    }

    /// A tick that ends when a CPU quota is renewed is on time, and so are all after it. Short naps meet the time between two renewals.
    ///
    /// @return whether the checks were closed
    private boolean awaitTick(Duration rest) throws InterruptedException {
        int naps = runners.stream().anyMatch(CheckRunner::isCounting) ? NAPS : 0;
        for (int i = 0; i < naps; i++) {
            if (closed.await(NAP_MILLIS, TimeUnit.MILLISECONDS)) {
                return true;
            }
        }
        return closed.await(
                CheckRunner.TICK.plus(rest).toMillis() - naps * NAP_MILLIS, TimeUnit.MILLISECONDS);
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
