package belt.daemon;

import belt.agent.StreamConnector;
import belt.agent.session.Link;
import belt.agent.session.LinkListener;
import belt.api.Message;
import belt.api.Protocol;
import belt.api.SessionMessage;
import belt.core.BeltException;
import belt.core.Secret;
import belt.daemon.config.DaemonProblem;
import belt.daemon.join.Joining;
import belt.model.Availability;
import belt.model.EngineDescription;
import belt.model.NodeDescription;
import belt.model.Platform;
import belt.model.Resources;
import belt.transport.DialOptions;
import belt.transport.EventLoops;
import belt.transport.StreamClient;
import belt.transport.StreamLimits;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// Nodes that join the training cluster, open a session each and send a heartbeat. The AOT cache records which methods
/// that calls often, and `beltd` compiles them early: a cluster often grows by hundreds of nodes at once.
final class TrainingNodes implements AutoCloseable {
    private static final int SECONDS = 20;

    private final EventLoops loops = EventLoops.start(EventLoops.DEFAULT_THREADS);
    private final StreamClient client = new StreamClient(loops, StreamLimits.Buffers.DEFAULT);
    private final int clusterPort;
    private final Secret token;
    private int joined;

    TrainingNodes(int clusterPort, Secret token) {
        this.clusterPort = clusterPort;
        this.token = token;
    }

    /// Joins more nodes, and waits until the manager has answered their heartbeats.
    void join(int count) throws InterruptedException {
        var sessions = new ArrayList<CompletableFuture<Void>>();
        for (int i = 0; i < count; i++) {
            sessions.add(join("node" + ++joined));
        }
        for (CompletableFuture<Void> session : sessions) {
            await(session);
        }
    }

    @Override
    public void close() {
        loops.close();
    }

    private static void await(CompletableFuture<Void> session) throws InterruptedException {
        try {
            session.get(SECONDS, TimeUnit.SECONDS);
        } catch (java.util.concurrent.ExecutionException
                | java.util.concurrent.TimeoutException e) {
            throw new BeltException.OperationFailed(
                    DaemonProblem.JOIN_FAILED, "a training node has no session: " + e, e);
        }
    }

    private CompletableFuture<Void> join(String name) throws InterruptedException {
        var clock = Clock.systemUTC();
        String address = "127.0.0.1";
        Joining.Joined node =
                new Joining(client, clock)
                        .join(
                                List.of(address + ":" + clusterPort),
                                new Joining.Request(token, name, address, Availability.ACTIVE)
                                        .describedAs(description(name)));
        var session = new CompletableFuture<Void>();
        new StreamConnector(client, node::identity, clock)
                .connect(
                        node.managers().getFirst(),
                        DialOptions.DEADLINE,
                        new Greeting(hello(name, address), session));
        return session;
    }

    private static NodeDescription description(String name) {
        return new NodeDescription(
                name,
                new Platform("x86_64", "linux"),
                new Resources(1_000_000_000L, 1L << 30, 0, List.of()),
                new EngineDescription("", Map.of(), List.of()),
                new NodeDescription.TlsInfo("", "", ""),
                "training");
    }

    private static SessionMessage.Hello hello(String name, String address) {
        return new SessionMessage.Hello(
                Protocol.OLDEST, Protocol.VERSION, description(name), address, List.of());
    }

    /// Opens a session and sends one heartbeat.
    private static final class Greeting implements LinkListener {
        private final SessionMessage.Hello hello;
        private final CompletableFuture<Void> session;
        private volatile Consumer<Message> send = _ -> {};

        Greeting(SessionMessage.Hello hello, CompletableFuture<Void> session) {
            this.hello = hello;
            this.session = session;
        }

        @Override
        public void opened(Link link) {
            send = link::send;
            link.send(hello);
        }

        @Override
        public void received(Message message) {
            if (message instanceof SessionMessage.Welcome) {
                send.accept(new SessionMessage.Heartbeat());
            } else if (message instanceof SessionMessage.HeartbeatReply) {
                session.complete(null);
            }
        }

        @Override
        public void closed(String why) {
            session.completeExceptionally(new IllegalStateException(why));
        }
    }
}
