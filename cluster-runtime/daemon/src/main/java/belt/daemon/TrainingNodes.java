package belt.daemon;

import belt.agent.StreamConnector;
import belt.agent.session.Link;
import belt.agent.session.LinkListener;
import belt.api.Message;
import belt.api.Protocol;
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

/// Nodes that join the training cluster and open a session each. There are enough of them for the AOT cache to record
/// which methods a join calls often, which `beltd` then compiles early: a cluster often grows by hundreds of nodes at
/// once.
final class TrainingNodes {
    private static final int COUNT = 160;
    private static final int AT_ONCE = 8;
    private static final int SECONDS = 20;

    private TrainingNodes() {}

    static void join(int clusterPort, Secret token) throws InterruptedException {
        try (var loops = EventLoops.start(EventLoops.DEFAULT_THREADS);
                var client = new StreamClient(loops, StreamLimits.Buffers.DEFAULT)) {
            for (int done = 0; done < COUNT; done += AT_ONCE) {
                var sessions = new ArrayList<CompletableFuture<Void>>();
                for (int i = done; i < done + AT_ONCE; i++) {
                    sessions.add(join("node" + i, clusterPort, token, client));
                }
                for (CompletableFuture<Void> session : sessions) {
                    await(session);
                }
            }
        }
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

    private static CompletableFuture<Void> join(
            String name, int clusterPort, Secret token, StreamClient client)
            throws InterruptedException {
        var clock = Clock.systemUTC();
        String address = "127.0.0.1";
        Joining.Joined joined =
                new Joining(client, clock)
                        .join(
                                List.of(address + ":" + clusterPort),
                                new Joining.Request(token, name, address, Availability.ACTIVE)
                                        .describedAs(description(name)));
        var session = new CompletableFuture<Void>();
        new StreamConnector(client, joined::identity, clock)
                .connect(
                        joined.managers().getFirst(),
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

    private static Message.Hello hello(String name, String address) {
        return new Message.Hello(
                Protocol.OLDEST, Protocol.VERSION, description(name), address, List.of());
    }

    /// Opens a session and closes it after the manager's first answer.
    private static final class Greeting implements LinkListener {
        private final Message.Hello hello;
        private final CompletableFuture<Void> session;
        private volatile Runnable close = () -> {};

        Greeting(Message.Hello hello, CompletableFuture<Void> session) {
            this.hello = hello;
            this.session = session;
        }

        @Override
        public void opened(Link link) {
            close = link::close;
            link.send(hello);
        }

        @Override
        public void received(Message message) {
            if (message instanceof Message.Welcome) {
                session.complete(null);
                close.run();
            }
        }

        @Override
        public void closed(String why) {
            session.completeExceptionally(new IllegalStateException(why));
        }
    }
}
