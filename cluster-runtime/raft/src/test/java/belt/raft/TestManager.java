package belt.raft;

import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.RandomId;
import belt.core.testkit.Ports;
import belt.model.ClusterId;
import belt.model.NodeId;
import belt.store.Store;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.ratis.protocol.exceptions.ReconfigurationTimeoutException;
import org.jspecify.annotations.Nullable;

/// A manager in this process, with the events that it received.
public final class TestManager implements RaftListener, AutoCloseable {
    public static final Duration TIMEOUT = Duration.ofSeconds(60);

    /// The first election is quick. The long maximum keeps a leader in office while a busy host stalls.
    static final RaftSettings.Elections ELECTIONS =
            new RaftSettings.Elections(
                    Duration.ofMillis(800),
                    Duration.ofSeconds(4),
                    Duration.ofMillis(100),
                    Duration.ofMillis(300));

    final RaftSettings settings;
    public final Store store = new Store();
    public final List<String> events = new CopyOnWriteArrayList<>();
    volatile @Nullable BeltException failure;
    private @Nullable RaftNode node;

    TestManager(RaftSettings settings) {
        this.settings = settings;
    }

    static RaftSettings settings(ClusterId cluster, Path directory) {
        int port = Ports.free();
        return RaftSettings.of(
                        new RaftSettings.Member(
                                cluster,
                                new NodeId(RandomId.next()),
                                "127.0.0.1:" + port,
                                "127.0.0.1",
                                port),
                        directory,
                        null)
                .withElections(ELECTIONS)
                .withLog(
                        new RaftSettings.LogLimits(
                                8 << 20, 64 << 10, 2, 16 << 20, 1 << 20, Duration.ofMillis(3)));
    }

    TestManager start(StartMode mode) {
        node = RaftNode.start(settings, mode, store, this, InstantSource.system());
        return this;
    }

    /// A new manager on the same folder, after this one was closed.
    TestManager again() {
        return new TestManager(settings).start(StartMode.RESTART);
    }

    public RaftNode node() {
        RaftNode started = node;
        if (started == null) {
            throw new IllegalStateException("not started");
        }
        return started;
    }

    boolean running() {
        return node != null;
    }

    void awaitEvent(String event) throws InterruptedException {
        if (!belt.core.Deadline.in(TIMEOUT)
                .await(Duration.ofMillis(5), () -> events.contains(event))) {
            throw new AssertionError(id() + " was not told: " + event + " but " + events);
        }
    }

    public NodeId id() {
        return settings.member().id();
    }

    TestManager leading() throws InterruptedException {
        if (!belt.core.Deadline.in(TIMEOUT).await(Duration.ofMillis(5), () -> node().isLeader())) {
            throw new AssertionError(id() + " does not lead: " + node().status() + events);
        }
        return this;
    }

    public void awaitApplied(long index) throws InterruptedException {
        if (!belt.core.Deadline.in(TIMEOUT)
                .await(Duration.ofMillis(5), () -> node().status().position().applied() >= index)) {
            throw new AssertionError(id() + " is behind " + index + ": " + node().status());
        }
    }

    byte[] snapshot() {
        var out = new ByteArrayOutputStream();
        try {
            store.save(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toByteArray();
    }

    /// Asks again after a timeout, as a joining beltd does. Ratis counts a new member as silent for one election timeout
    /// already, so a leader with stretched timeouts can give up before the first answer.
    void add(TestManager joiner, String address) {
        Deadline deadline = Deadline.in(TIMEOUT);
        while (true) {
            try {
                node().addMember(joiner.id(), address, TIMEOUT);
                return;
            } catch (BeltException.OperationFailed e) {
                if (!(e.getCause() instanceof ReconfigurationTimeoutException)
                        || deadline.passed()) {
                    throw e;
                }
            }
        }
    }

    void add(TestManager joiner) {
        add(joiner, joiner.settings.member().address());
    }

    @Override
    public void becameLeader(long term) {
        events.add("leads");
    }

    @Override
    public void lostLeadership() {
        events.add("lost");
    }

    @Override
    public void removed() {
        events.add("removed");
    }

    @Override
    public void failed(BeltException why) {
        failure = why;
        events.add("failed " + why.code().id());
    }

    @Override
    public void close() {
        RaftNode started = node;
        node = null;
        if (started != null) {
            started.close();
        }
    }
}
