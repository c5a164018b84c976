package belt.daemon;

import belt.agent.upgrade.Installation;
import belt.agent.upgrade.LocalInstallation;
import belt.core.BeltException;
import belt.core.Loop;
import belt.daemon.config.BuildVersion;
import belt.daemon.config.DaemonConfig;
import belt.daemon.config.DaemonProblem;
import belt.daemon.config.OwnAddresses;
import belt.daemon.membership.ClusterNode;
import belt.daemon.membership.ManagerRole;
import belt.daemon.membership.TicketedJoin;
import belt.daemon.membership.WorkerRole;
import belt.http.server.ApiHandler;
import belt.http.server.ApiServer;
import belt.http.server.Listener;
import belt.pki.tls.CurrentIdentity;
import belt.transport.EventLoops;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A running daemon: creates its parts, connects them, and stops them in reverse order.
public final class Daemon implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Daemon.class);
    private static final Duration SLOW_START = Duration.ofMinutes(2);
    private static final Duration CLOSING = Duration.ofSeconds(10);
    static final Duration CARRIER_CHECK = Duration.ofSeconds(5);

    /// The file of the state's lock.
    static final String LOCK = "lock";

    /// The init system creates this file in the run directory before it stops beltd for a shutdown of the machine.
    static final String SHUTDOWN = "shutdown";

    private final DaemonConfig config;
    private final InstantSource clock;
    private final CurrentIdentity identity = new CurrentIdentity();
    private final EventLoops loops = EventLoops.start(EventLoops.DEFAULT_THREADS);
    private final OwnAddresses addresses;
    private final StateLock lock;
    private final @Nullable DockerSocket dockerSocket;
    private final NodeHost runtime;
    private final ClusterNode node;
    private final ApiServer api;
    private final List<Thread> background = new ArrayList<>();
    private final TicketedJoin joining;
    private final LoopWatch watch;

    /// Starts a daemon.
    ///
    /// @param fatal is told when the node cannot continue
    /// @param front what receives the requests in place of the API, given the API
    public Daemon(
            DaemonConfig config,
            NodeHost.Opener host,
            Consumer<BeltException> fatal,
            UnaryOperator<ApiHandler> front,
            InstantSource clock)
            throws InterruptedException {
        this.clock = clock;
        this.config = config;
        prepareFolders();
        this.lock = StateLock.take(config.stateDir().resolve(LOCK));
        this.dockerSocket = DockerSocket.of(config).orElse(null);
        this.addresses = OwnAddresses.of(config);
        this.runtime = host.open(addresses, identity);
        this.node = new ClusterNode(addresses, identity, runtime, fatal, loops, clock);
        node.stored().resume();
        runtime.start(() ->
                node.worker()
                        .ifPresent(role -> role.reconnect("the node's description has changed")));
        var own = new ArrayList<Loop>();
        this.api =
                new DaemonApi(addresses, identity, runtime, node, clock)
                        .start(
                                listeners(),
                                front,
                                work -> {
                                    own.add(work.loop());
                                    background.add(
                                            Thread.ofVirtual()
                                                    .name("api background")
                                                    .start(Loop.vital(work)));
                                });
        if (!config.apiListen().isEmpty() && api.tlsAddress().isEmpty()) {
            node.apiTls().whenCreated(() -> api.listen(tlsListener()));
        }
        if (dockerSocket != null) {
            dockerSocket.keep(runtime::listening);
        }
        runtime.listening();
        LOG.info(
                "beltd {} listening on {} and {}",
                runtime.description().beltVersion(),
                config.apiSocket(),
                api.tlsAddress().map(Object::toString).orElse("no TLS"));
        this.joining = TicketedJoin.start(config, node, runtime);
        if (dockerSocket != null) {
            own.add(dockerSocket.loop());
        }
        this.watch =
                new LoopWatch(
                        node,
                        () -> Stream.concat(own.stream(), runtime.loops().stream()).toList(),
                        runtime.conditions(),
                        fatal);
        watch.start();
    }

    /// Runs until the process is asked to stop or fails.
    ///
    /// @return the exit code
    static int runUntilStopped(DaemonConfig config) throws InterruptedException {
        var ended = new CompletableFuture<Integer>();
        // An orderly stop would need the parts that have failed. A crash is safe: tasks keep
        // running.
        ThreadDeaths deaths =
                ThreadDeaths.install(() -> {
                    int code = ended.getNow(Beltd.RESTART_MAY_HELP);
                    if (code != Beltd.STOPPED) {
                        Runtime.getRuntime().halt(code);
                    }
                });
        Thread.ofPlatform().name("carrier watch").daemon().start(new CarrierWatch(CARRIER_CHECK));
        SocketGroup.ensure();
        Optional<Installation> installation =
                BuildVersion.findHome()
                        .filter(_ -> config.isInstalled())
                        .flatMap(home ->
                                LocalInstallation.find(
                                        Path.of("/"),
                                        home,
                                        () -> ended.complete(Beltd.UPGRADING),
                                        Clock.systemUTC()));
        Daemon daemon;
        try (var _ = StartupWatch.begin(SLOW_START, LOG::warn)) {
            daemon =
                    new Daemon(
                            config,
                            (addresses, identity) ->
                                    new LocalRuntime(addresses, identity, true, installation),
                            why -> fail(why, ended),
                            UnaryOperator.identity(),
                            Clock.systemUTC());
        }
        daemon.watch.follow(deaths);
        Thread.ofPlatform().name("spare-memory").daemon().start(new SpareMemory());
        Runtime.getRuntime()
                .addShutdownHook(
                        Thread.ofPlatform()
                                .unstarted(() -> {
                                    ended.complete(Beltd.STOPPED);
                                    daemon.close();
                                }));
        int code = ended.join();
        if (code != Beltd.STOPPED) {
            // what has failed may also keep the parts from closing
            Thread.ofVirtual().name("closing").start(daemon::close).join(CLOSING);
        } else {
            waitForHook();
        }
        return code;
    }

    /// The shutdown hook stops everything; the JVM ends after it.
    private static void waitForHook() {
        try {
            Thread.currentThread().join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void fail(BeltException why, CompletableFuture<Integer> ended) {
        LOG.error("beltd failed: {}", why.getMessage());
        Beltd.report(why);
        ended.complete(Beltd.codeOf(why));
    }

    /// The node's membership.
    public ClusterNode node() {
        return node;
    }

    public LoopWatch watch() {
        return watch;
    }

    private void prepareFolders() {
        try {
            var secret =
                    PosixFilePermissions.asFileAttribute(
                            PosixFilePermissions.fromString("rwx------"));
            Files.createDirectories(config.stateDir(), secret);
            Files.setPosixFilePermissions(config.stateDir(), secret.value());
            Files.createDirectories(config.runDir());
            Files.deleteIfExists(config.runDir().resolve(SHUTDOWN));
            Files.writeString(
                    config.runDir().resolve("beltd.pid"), ProcessHandle.current().pid() + "\n");
        } catch (IOException e) {
            throw new BeltException.OperationFailed(
                    DaemonProblem.STATE, "cannot create beltd's directories: " + e.getMessage(), e);
        }
    }

    private List<Listener> listeners() {
        var listeners = new ArrayList<Listener>();
        if (dockerSocket != null) {
            listeners.add(dockerSocket.listener()); // first: exists once beltd's own socket does
        }
        listeners.add(new Listener.Unix(config.apiSocket(), "belt"));

        if (!config.apiListen().isEmpty() && node.apiTls().exists()) {
            listeners.add(tlsListener());
        }
        return listeners;
    }

    private Listener.Tls tlsListener() {
        int colon = config.apiListen().lastIndexOf(':');
        var address =
                new InetSocketAddress(
                        config.apiListen().substring(0, colon),
                        Integer.parseInt(config.apiListen().substring(colon + 1)));
        return new Listener.Tls(address, node.apiTls().serverContext(identity, clock));
    }

    /// Stops without handing the leadership over, as if the process had died.
    public void halt() {
        node.manager().ifPresent(ManagerRole::keepLeadership);
        close();
    }

    private static void announceShutdown(WorkerRole worker) {
        try {
            worker.announceShutdown();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        watch.close();
        joining.close();
        if (Files.exists(config.runDir().resolve(SHUTDOWN))) {
            node.worker().ifPresent(Daemon::announceShutdown);
        }
        background.forEach(Thread::interrupt);
        if (dockerSocket != null) {
            dockerSocket.close();
        }
        api.close();
        node.close();
        loops.close();
        runtime.close();
        lock.close();
    }

    /// Prevents a second beltd from using the same state.
    private record StateLock(FileChannel channel, FileLock lock) implements AutoCloseable {
        static StateLock take(Path file) {
            try {
                FileChannel channel =
                        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                @Nullable FileLock lock = channel.tryLock();
                if (lock == null) {
                    channel.close();
                    throw new BeltException.Conflict(
                            DaemonProblem.STATE, "another beltd already uses " + file.getParent());
                }
                return new StateLock(channel, lock);
            } catch (IOException e) {
                throw new BeltException.OperationFailed(
                        DaemonProblem.STATE, "state cannot be locked: " + e.getMessage(), e);
            }
        }

        @Override
        public void close() {
            try {
                channel.close();
            } catch (IOException e) {
                LOG.debug("closing the state's lock file failed", e);
            }
        }
    }
}
