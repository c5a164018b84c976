package belt.simulator;

import belt.agent.Agent;
import belt.agent.AgentListener;
import belt.agent.AgentState;
import belt.agent.StreamConnector;
import belt.agent.session.Connector;
import belt.agent.session.Link;
import belt.agent.session.LinkListener;
import belt.agent.task.LocalNode;
import belt.api.Message;
import belt.api.NetworkMessage;
import belt.api.NetworkMessage.Subscribed;
import belt.api.SessionMessage;
import belt.api.VolumeMessage.ListVolumes;
import belt.api.VolumeMessage.VolumeList;
import belt.core.Secret;
import belt.model.EngineDescription;
import belt.model.MinimumVersion;
import belt.model.NodeDescription;
import belt.model.NodeId;
import belt.model.NodeVolumes;
import belt.model.Platform;
import belt.model.Resources;
import belt.pki.CertificateRequest;
import belt.transport.EventLoops;
import belt.transport.StreamClient;
import belt.transport.StreamLimits;
import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Nodes in this process, each with its own key, certificate from joining, and stream. The agents are real; only the
/// executor is not.
final class SimulatedNodes implements AutoCloseable {
    /// Joins wait up to 50 ms for their log entry: with fewer at a time, that wait would be the limit.
    private static final int MAX_PARALLEL_JOINS = 128;

    private static final Duration SESSION = Duration.ofSeconds(60);

    /// The first nodes stand behind a load balancer, and receive clients on every published port.
    static final int ENTRY_NODES = 20;

    private static final String ADDRESS = "127.0.0.1";
    private static final Platform PLATFORM = new Platform("x86_64", "linux");

    private final EventLoops loops = EventLoops.start(EventLoops.DEFAULT_THREADS);
    private final StreamClient client = new StreamClient(loops, StreamLimits.Buffers.DEFAULT);
    private final InstantSource clock = Clock.systemUTC();
    private final NodeTimers timer = new NodeTimers();
    private final AtomicLong started = new AtomicLong();
    private final AtomicLong joins = new AtomicLong();
    private final SimulatedCalls.Counters traffic = new SimulatedCalls.Counters();
    private final List<Agent> agents = Collections.synchronizedList(new ArrayList<>());
    private final Map<NodeId, Agent> byNode = new ConcurrentHashMap<>();

    /// Each makes the agent of a node anew, without its tasks.
    private final Map<NodeId, Supplier<Agent>> boots = new ConcurrentHashMap<>();

    private final List<NodeId> dead = new ArrayList<>();
    private final AtomicLong endpoints = new AtomicLong();
    private volatile List<String> features = MinimumVersion.FEATURES;
    private final AtomicLong sessions = new AtomicLong();
    private final AtomicLong streams = new AtomicLong();
    private final Queue<CertificateRequest> requests = new ArrayDeque<>();

    /// Makes the keys of the nodes that are to join, as each real node does on a machine of its own.
    ///
    /// @param total how many there should be
    void prepare(int total) {
        while (agents.size() + requests.size() < total) {
            requests.add(CertificateRequest.create());
        }
    }

    /// Joins the missing nodes and waits until each has its session.
    ///
    /// @param total how many there should be
    /// @param manager host:port
    /// @param joined called when a node has its session
    void grow(int total, String manager, Secret token, Runnable joined)
            throws InterruptedException, SimulationFailed {
        prepare(total);
        var calls = new JoinCalls(client, manager, token, clock);
        var joining = new ArrayList<Callable<NodeId>>();
        for (int number = agents.size() + 1; number <= total; number++) {
            String hostname = "sim" + number;
            CertificateRequest request = requests.remove();
            joining.add(() -> {
                NodeId id = join(hostname, ADDRESS, request, calls);
                joined.run();
                return id;
            });
        }
        all(joining);
    }

    /// Opens connections as joining nodes do, and closes them again.
    ///
    /// @param manager host:port
    void connect(int times, String manager, Secret token)
            throws InterruptedException, SimulationFailed {
        var calls = new JoinCalls(client, manager, token, clock);
        Callable<Boolean> call =
                () -> {
                    calls.connect();
                    return true;
                };
        all(Collections.nCopies(times, call));
    }

    /// Runs all calls, a few at a time.
    static <T> List<T> all(List<Callable<T>> calls) throws InterruptedException, SimulationFailed {
        var permits = new Semaphore(MAX_PARALLEL_JOINS);
        var results = new ArrayList<T>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var running = new ArrayList<Future<T>>();
            for (Callable<T> call : calls) {
                running.add(
                        threads.submit(() -> {
                            permits.acquire();
                            try {
                                return call.call();
                            } finally {
                                permits.release();
                            }
                        }));
            }
            for (Future<T> each : running) {
                results.add(each.get());
            }
            return results;
        } catch (ExecutionException e) {
            throw new SimulationFailed("a request to the manager failed: " + e.getMessage(), e);
        }
    }

    /// Joins one more node and waits until it has its session.
    ///
    /// @param address the one that it says it has
    /// @param manager host:port
    NodeId join(String hostname, String address, String manager, Secret token)
            throws InterruptedException, SimulationFailed {
        var calls = new JoinCalls(client, manager, token, clock);
        return join(hostname, address, CertificateRequest.create(), calls);
    }

    private NodeId join(
            String hostname, String address, CertificateRequest request, JoinCalls calls)
            throws InterruptedException, SimulationFailed {
        JoinCalls.Joined joined = calls.join(description(hostname), address, request);
        var node =
                new LocalNode(new NodeId(joined.identity().nodeId()), hostname, address, PLATFORM);
        var welcome = new CountDownLatch(1);
        Consumer<Message> leader =
                message ->
                        Optional.ofNullable(byNode.get(node.id()))
                                .ifPresent(agent -> agent.send(message));
        var lookups = new SimulatedCalls(joins.incrementAndGet() <= ENTRY_NODES, traffic, leader);
        var executor =
                new InstantExecutor(work -> {
                    lookups.started(work);
                    started.incrementAndGet();
                });
        Supplier<Agent> boot =
                () ->
                        new Agent(
                                () -> node,
                                joined::description,
                                executor,
                                null,
                                AgentState.forgetful(joined.managers()),
                                new AgentListener() {
                                    @Override
                                    public void connected(SessionMessage.Welcome message) {
                                        sessions.incrementAndGet();
                                        welcome.countDown();
                                    }

                                    @Override
                                    public void networks(NetworkMessage.NetworkUpdate update) {
                                        endpoints.addAndGet(update.endpoints().size());
                                        lookups.apply(update);
                                        leader.accept(
                                                new NetworkMessage.NetworksApplied(
                                                        update.revision()));
                                    }

                                    @Override
                                    public void received(Message message) {
                                        if (message instanceof Subscribed reply) {
                                            lookups.received(reply);
                                        } else if (message instanceof ListVolumes(long number)) {
                                            leader.accept(new VolumeList(number, NodeVolumes.NONE));
                                        }
                                    }
                                },
                                new Agent.Surroundings(
                                        counted(
                                                new StreamConnector(
                                                        client, joined::identity, clock)),
                                        timer,
                                        clock,
                                        new SplittableRandom(hostname.hashCode())));
        boots.put(node.id(), boot);
        boot(node.id());
        if (!welcome.await(SESSION.toMillis(), java.util.concurrent.TimeUnit.MILLISECONDS)) {
            throw new SimulationFailed(
                    hostname + " got no session within " + SESSION.toSeconds() + " s");
        }
        return node.id();
    }

    private Connector counted(Connector connector) {
        return (manager, timeout, listener) ->
                connector.connect(
                        manager,
                        timeout,
                        new LinkListener() {
                            private volatile boolean open;

                            @Override
                            public void opened(Link link) {
                                open = true;
                                streams.incrementAndGet();
                                listener.opened(link);
                            }

                            @Override
                            public void received(Message message) {
                                listener.received(message);
                            }

                            @Override
                            public void closed(String why) {
                                streams.addAndGet(open ? -1 : 0);
                                listener.closed(why);
                            }
                        });
    }

    /// How many streams to managers are open, idle ones included.
    long streams() {
        return streams.get();
    }

    private void boot(NodeId node) {
        Agent agent = Objects.requireNonNull(boots.get(node)).get();
        agents.add(agent);
        byNode.put(node, agent);
        agent.start();
    }

    /// Nodes that join from now on get the cluster's networks. They count the endpoints, and program no kernel.
    void withNetworks() {
        features =
                Stream.concat(MinimumVersion.FEATURES.stream(), Stream.of(NodeDescription.NETWORKS))
                        .toList();
    }

    SimulatedCalls.Counters traffic() {
        return traffic;
    }

    /// How many endpoints all nodes have received.
    long endpoints() {
        return endpoints.get();
    }

    /// So many nodes lose power.
    void kill(int count) {
        dead.addAll(byNode.keySet().stream().limit(count).toList());
        dead.forEach(this::end);
    }

    /// They all boot at once.
    void revive() {
        dead.forEach(this::boot);
        dead.clear();
    }

    /// Ends a node, as its machine would.
    void end(NodeId node) {
        Agent agent = byNode.remove(node);
        if (agent != null) {
            agents.remove(agent);
            agent.close();
        }
    }

    private NodeDescription description(String hostname) {
        return new NodeDescription(
                hostname,
                PLATFORM,
                new Resources(64_000_000_000L, 256L << 30, 0, List.of()),
                new EngineDescription("28.5.2", Map.of(), List.of()),
                new NodeDescription.TlsInfo("", "", ""),
                "simulated",
                features);
    }

    /// How many sessions the nodes have opened since the beginning.
    long sessions() {
        return sessions.get();
    }

    Duration longestDelay() {
        return timer.longestDelay();
    }

    long connected() {
        return agents.stream().filter(Agent::connected).count();
    }

    Set<NodeId> ids() {
        return Set.copyOf(byNode.keySet());
    }

    int size() {
        return agents.size();
    }

    /// How many tasks all nodes have started since the beginning.
    long started() {
        return started.get();
    }

    /// How many tasks the nodes hold.
    long tasks() {
        return agents.stream().mapToLong(Agent::taskCount).sum();
    }

    @Override
    public void close() {
        agents.forEach(Agent::close);
        timer.close();
        loops.close();
    }
}
