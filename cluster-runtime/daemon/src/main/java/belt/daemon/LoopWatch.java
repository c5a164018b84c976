package belt.daemon;

import belt.agent.health.NodeConditions;
import belt.core.BeltException;
import belt.core.Loop;
import belt.daemon.membership.ClusterNode;
import belt.daemon.membership.ManagerRole;
import belt.model.NodeCondition.Kind;
import belt.raft.RaftProblem;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reports the loops of a daemon that make no progress, and a stalled Raft log, as conditions of its node. A leader whose
/// control loop hangs gives up leadership, and restarts if the loop still hangs much later. A manager without file descriptors
/// restarts too.
///
/// Its monitor guards the state.
public final class LoopWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LoopWatch.class);
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    /// A control loop cannot be stopped while it hangs, and the manager cannot lead again before it has stopped.
    private static final Duration RESTART_AFTER = Duration.ofMinutes(2);

    private static final Duration DESCRIPTOR_WAIT = Duration.ofSeconds(15);

    private final ClusterNode node;
    private final NodeConditions conditions;
    private final Supplier<List<Loop>> own;
    private final Consumer<BeltException> fatal;
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile Supplier<Optional<String>> deaths = Optional::empty;
    private Map<String, String> reported = Map.of();
    private Duration withoutDescriptors = Duration.ZERO;

    /// @param own the loops that run whatever the node's role
    LoopWatch(
            ClusterNode node,
            Supplier<List<Loop>> own,
            NodeConditions conditions,
            Consumer<BeltException> fatal) {
        this.node = node;
        this.own = own;
        this.conditions = conditions;
        this.fatal = fatal;
    }

    /// A platform thread also runs while all carriers of virtual threads are blocked.
    void start() {
        Thread.ofPlatform().name("loop watch").daemon().start(this::run);
    }

    /// Also reports a thread that has died, until the process ends.
    void follow(ThreadDeaths threads) {
        deaths = threads::findDeath;
    }

    private void run() {
        try {
            while (!closed.await(INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                check(INTERVAL);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// Checks as if this time had passed since the last check.
    ///
    /// @return the names of the loops that make no progress
    public synchronized Set<String> check(Duration interval) {
        Optional<ManagerRole> manager = node.manager();
        if (manager.isPresent()) {
            checkDescriptors(manager.get(), interval);
        }
        UnaryOperator<Duration> stretch =
                usual -> manager.map(role -> role.raft().stretch(usual)).orElse(usual);
        var stalls = new HashMap<String, String>();
        var loops = new ArrayList<>(own.get());
        node.worker().ifPresent(role -> loops.addAll(role.loops()));
        manager.ifPresent(role -> loops.addAll(role.loops()));
        for (Loop loop : loops) {
            loop.check(interval, stretch).ifPresent(stall -> stalls.put(loop.name(), stall.text()));
        }

        String hindrance = deaths.get().orElse("");
        if (!hindrance.isEmpty()) {
            stalls.put("threads", hindrance);
        }
        for (Loop loop : manager.map(ManagerRole::controlLoops).orElse(List.of())) {
            Loop.Stall stall = loop.check(interval, stretch).orElse(null);
            if (stall == null) {
                continue;
            }
            stalls.put(loop.name(), stall.text());
            if (stall.hangs()) { // one that fails would fail on the next leader too
                hindrance = stall.text();
                if (stall.time().compareTo(stretch.apply(RESTART_AFTER)) >= 0) {
                    fatal.accept(new BeltException.Bug("the control loop " + stall.text()));
                }
            }
        }
        if (manager.isPresent()) {
            manager.get().raft().hinder(hindrance);
        }
        report(stalls, manager.flatMap(role -> role.raft().findStall()));
        return stalls.keySet();
    }

    /// Without descriptors, a leader sends heartbeats but accepts no forwarded change, and a follower cannot store a vote.
    /// Stepping down could therefore leave no leader. A restart frees them, but with autolock it would need an operator.
    private void checkDescriptors(ManagerRole manager, Duration interval) {
        try (SocketChannel _ = SocketChannel.open()) {
            withoutDescriptors = Duration.ZERO;
        } catch (IOException e) {
            withoutDescriptors = withoutDescriptors.plus(interval);
            if (withoutDescriptors.compareTo(DESCRIPTOR_WAIT) >= 0 && !hasAutolock(manager)) {
                fatal.accept(
                        new BeltException.OperationFailed(
                                RaftProblem.STOPPED,
                                "this manager cannot open a socket: " + e.getMessage()));
            }
        }
    }

    private static boolean hasAutolock(ManagerRole manager) {
        return manager.store()
                .read(view -> Optional.ofNullable(view.cluster()))
                .filter(cluster -> cluster.spec().autoLockManagers())
                .isPresent();
    }

    /// Logs last, because that may need a disk that hangs.
    private void report(Map<String, String> stalls, Optional<String> log) {

        log.ifPresentOrElse(
                cause -> conditions.report(Kind.RAFT_LOG, "log", cause),
                () -> conditions.clear(Kind.RAFT_LOG, "log"));
        Map<String, String> before = reported;
        reported = stalls;
        List<String> over =
                before.keySet().stream().filter(name -> !stalls.containsKey(name)).toList();
        over.forEach(name -> conditions.clear(Kind.LOOP, name));
        stalls.forEach((name, text) -> conditions.report(Kind.LOOP, name, text));
        over.forEach(name -> LOG.info("loop '{}' makes progress again", name));
        stalls.forEach((name, text) -> {
            if (!before.containsKey(name)) {
                LOG.warn("no progress: {}", text);
            }
        });
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
