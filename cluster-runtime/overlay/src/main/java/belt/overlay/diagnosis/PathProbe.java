package belt.overlay.diagnosis;

import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.net.probe.Purpose;
import belt.overlay.diagnosis.DatagramExchange.Received;
import belt.overlay.diagnosis.ProbeOrder.Peer;
import belt.overlay.diagnosis.ProbeReport.Heard;
import belt.overlay.diagnosis.ProbeReport.Tunnel;
import belt.overlay.host.Host;
import belt.overlay.host.NetworkMtu;
import belt.overlay.host.OverlayProblem;
import belt.overlay.kernel.EncryptedPeers;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Probes the paths between this node and others: plain datagrams, TCP connections, and datagrams in real VXLAN frames.
/// Every node does the same at the same time.
public final class PathProbe {
    /// The port for probes between nodes, TCP and UDP.
    public static final int PORT = 7946;

    private static final Logger LOG = LoggerFactory.getLogger(PathProbe.class);
    private static final Duration RETRY = Duration.ofMillis(200);

    /// Sizes of packets that common links pass: IPv6's minimum, tunnels, WireGuard, clouds, Ethernet.
    private static final List<Integer> COMMON_MTUS = List.of(1280, 1400, 1420, 1450, 1460, 1500);

    /// All peers may connect at once.
    private static final int BACKLOG = 200;

    private static final int SMALL = 200;
    private static final int DATAGRAM_HEADERS = 28;

    private final Host host;
    private final AtomicBoolean running = new AtomicBoolean();

    public PathProbe(Host host) {
        this.host = host;
    }

    /// What an examination collects; filled by several threads.
    private record Findings(
            Map<Integer, Received> datagrams,
            Map<Integer, Received> frames,
            Set<Integer> echoes,
            Set<Integer> streams,
            Map<Integer, Boolean> encrypted,
            Set<InetSocketAddress> managers) {
        Findings() {
            this(
                    new ConcurrentHashMap<>(),
                    new ConcurrentHashMap<>(),
                    ConcurrentHashMap.newKeySet(),
                    ConcurrentHashMap.newKeySet(),
                    new ConcurrentHashMap<>(),
                    ConcurrentHashMap.newKeySet());
        }
    }

    /// Probes for the order's window.
    ///
    /// @throws BeltException.Conflict if another examination is running
    public ProbeReport run(ProbeOrder order) throws InterruptedException {
        if (!running.compareAndSet(false, true)) {
            throw new BeltException.Conflict(
                    OverlayProblem.PROBE_RUNNING,
                    "node " + host.name() + " is being examined by another belt doctor");
        }
        try {
            ProbeTunnel tunnel = ProbeTunnel.open(host, ProbeTunnel.Use.DATAGRAMS, order);
            try (Sockets sockets = Sockets.open(host, tunnel)) {
                return probe(order, tunnel, sockets);
            } finally {
                tunnel.remove();
            }
        } finally {
            running.set(false);
        }
    }

    private ProbeReport probe(ProbeOrder order, ProbeTunnel tunnel, Sockets sockets)
            throws InterruptedException {
        Deadline end = Deadline.in(order.window());
        var found = new Findings();
        var jobs = new ArrayList<Fanout.Job<Boolean>>();
        DatagramSocket datagrams = sockets.datagrams();
        if (datagrams != null) {
            jobs.add(
                    job(
                            "datagrams",
                            () ->
                                    host.in(
                                            Host.NODE,
                                            () -> exchange(order, datagrams, found, end))));
        }
        DatagramSocket frames = sockets.frames();
        if (frames != null) {
            jobs.add(
                    job(
                            "frames",
                            () ->
                                    host.in(
                                            tunnel.place(),
                                            () -> exchangeFrames(order, frames, found, end))));
        }
        ServerSocket streams = sockets.streams();
        if (streams != null) {
            jobs.add(job("streams", () -> accept(streams, end)));
        }
        EncryptedPeers encrypted = EncryptedPeers.of(host);
        for (Peer peer : order.peers()) {
            var address = new InetSocketAddress(peer.address(), PORT);
            jobs.add(job("peer", () -> connects(address, end) && found.streams.add(peer.number())));
            if (frames != null) {
                int number = peer.number();
                String inside = ProbeTunnel.address(number);
                jobs.add(
                        job(
                                "echo",
                                () ->
                                        echoes(tunnel.place(), inside, end)
                                                && found.echoes.add(number)));
            }
            if (encrypted.addresses().contains(peer.address())) {
                jobs.add(
                        job(
                                "encrypted",
                                () -> {
                                    boolean answers =
                                            echoes(encrypted.place(), peer.address(), end);
                                    found.encrypted.put(peer.number(), answers);
                                    return answers;
                                }));
            }
        }
        for (InetSocketAddress each : order.managers()) {
            var address = new InetSocketAddress(each.getHostString(), each.getPort());
            jobs.add(job("manager", () -> connects(address, end) && found.managers.add(each)));
        }
        for (Outcome<Boolean> outcome : new Fanout(jobs.size()).run(jobs)) {
            if (outcome instanceof Outcome.Failed<Boolean>(var part, var problem)) {
                LOG.warn("probing {} on node {} failed", part, host.name(), problem);
            }
        }
        return new ProbeReport(
                tunnel.state(),
                tunnel.error(),
                datagrams != null,
                order.peers().stream().map(peer -> heard(peer.number(), found)).toList(),
                order.managers().stream().filter(found.managers::contains).toList());
    }

    private static Fanout.Job<Boolean> job(String name, Callable<Boolean> work) {
        return new Fanout.Job<>(name, work);
    }

    private static Heard heard(int peer, Findings found) {
        Received frames = found.frames.getOrDefault(peer, new Received(0, new TreeSet<>()));
        return new Heard(
                peer,
                found.datagrams.containsKey(peer),
                frames.largest(),
                found.echoes.contains(peer),
                found.streams.contains(peer),
                found.encrypted.get(peer),
                frames.sent(),
                frames.numbers().size());
    }

    private static boolean exchange(
            ProbeOrder order, DatagramSocket socket, Findings found, Deadline end)
            throws IOException {
        List<InetSocketAddress> peers =
                order.peers().stream()
                        .map(peer -> new InetSocketAddress(peer.address(), PORT))
                        .toList();
        var sizes = List.of(DatagramExchange.HEADER);
        var exchange = new DatagramExchange(order.run(), order.self(), sizes);
        found.datagrams.putAll(exchange.run(socket, peers, end));
        return true;
    }

    private boolean exchangeFrames(
            ProbeOrder order, DatagramSocket socket, Findings found, Deadline end)
            throws IOException {
        List<InetSocketAddress> peers =
                order.peers().stream()
                        .map(Peer::number)
                        .map(number -> new InetSocketAddress(ProbeTunnel.address(number), PORT))
                        .toList();
        int headers = NetworkMtu.headers(host.address()) + DATAGRAM_HEADERS;
        List<Integer> contents = sizes(order.mtu()).map(size -> size - headers).toList();
        new DatagramExchange(order.run(), order.self(), contents)
                .run(socket, peers, end)
                .forEach((peer, came) ->
                        found.frames.put(
                                peer, new Received(came.largest() + headers, came.numbers())));
        return true;
    }

    /// Sizes of packets between nodes: a small one, the largest, and those that may pass if the largest does not.
    static Stream<Integer> sizes(int mtu) {
        return Stream.concat(Stream.of(SMALL, mtu), COMMON_MTUS.stream().filter(size -> size < mtu))
                .distinct()
                .sorted();
    }

    private static boolean accept(ServerSocket server, Deadline end) throws IOException {
        while (!end.passed()) {
            server.setSoTimeout(Math.toIntExact(Math.max(1, end.left().toMillis())));
            try {
                server.accept().close();
            } catch (SocketTimeoutException _) {
                return true;
            }
        }
        return true;
    }

    /// Whether a ping from there is answered before the end.
    private boolean echoes(String place, String address, Deadline end) throws InterruptedException {
        return host.in(
                place,
                () ->
                        InetAddress.ofLiteral(address)
                                .isReachable(Math.toIntExact(Math.max(1, end.left().toMillis()))));
    }

    /// Whether a node accepts a connection before the end.
    private boolean connects(InetSocketAddress address, Deadline end) throws InterruptedException {
        return host.in(
                Host.NODE,
                () -> {
                    // a new connection is quicker than the kernel's repetition of a lost packet
                    for (int tries = 1; !end.passed(); tries++) {
                        try (var socket = new Socket()) {
                            long left =
                                    Math.clamp(end.left().toMillis(), 1, RETRY.toMillis() * tries);
                            socket.bind(
                                    new InetSocketAddress(
                                            Purpose.PEER.port(
                                                    RandomGenerator.getDefault().nextInt())));
                            socket.connect(address, Math.toIntExact(left));
                            return true;
                        } catch (SocketTimeoutException | BindException e) {
                            LOG.trace("no connection to {} yet", address, e);
                        } catch (IOException e) {
                            LOG.trace("{} refuses a connection", address, e);
                            end.pause(RETRY); // it may not listen yet
                        }
                    }
                    return false;
                });
    }

    /// The sockets of an examination; null where another program has the port.
    private record Sockets(
            @Nullable DatagramSocket datagrams,
            @Nullable ServerSocket streams,
            @Nullable DatagramSocket frames)
            implements AutoCloseable {
        static Sockets open(Host host, ProbeTunnel tunnel) throws InterruptedException {
            boolean hasTunnel = tunnel.state() == Tunnel.OPEN;
            return new Sockets(
                    host.in(Host.NODE, Sockets::bind).orElse(null),
                    host.in(Host.NODE, Sockets::listen).orElse(null),
                    hasTunnel ? host.in(tunnel.place(), Sockets::bind).orElse(null) : null);
        }

        private static Optional<DatagramSocket> bind() {
            try {
                return Optional.of(new DatagramSocket(PORT));
            } catch (IOException e) {
                LOG.info("cannot listen on {}/udp: {}", PORT, e.getMessage());
                return Optional.empty();
            }
        }

        private static Optional<ServerSocket> listen() {
            try {
                return Optional.of(new ServerSocket(PORT, BACKLOG));
            } catch (IOException e) { // then another program accepts the connections
                LOG.debug("cannot listen on {}/tcp: {}", PORT, e.getMessage());
                return Optional.empty();
            }
        }

        @Override
        public void close() {
            try {
                if (datagrams != null) {
                    datagrams.close();
                }
                if (frames != null) {
                    frames.close();
                }
                if (streams != null) {
                    streams.close();
                }
            } catch (IOException e) {
                LOG.debug("closing a socket for probes failed", e);
            }
        }
    }
}
