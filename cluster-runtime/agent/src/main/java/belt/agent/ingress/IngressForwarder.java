package belt.agent.ingress;

import belt.agent.timer.Timer;
import belt.api.NetworkMessage.IngressPort;
import belt.api.NetworkMessage.IngressTable;
import belt.model.Protocol;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Serves the cluster's ingress ports on this node: listens on each, on all addresses, and forwards to a task on any
/// node. It keeps the last table while no manager is reachable. Tasks do not see the client's address; the routing mesh
/// will preserve it.
public final class IngressForwarder implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(IngressForwarder.class);
    private static final Duration RETRY = Duration.ofSeconds(2);

    private record Key(int port, Protocol protocol) {
        @Override
        public String toString() {
            return port + "/" + protocol.name().toLowerCase(java.util.Locale.ROOT);
        }
    }

    private static final class Served {
        final Backends backends;
        @Nullable Listener listener;
        String problem = "";

        Served(Backends backends) {
            this.backends = backends;
        }
    }

    private final Timer timer;
    private final RelayLimit limit;
    private final ReentrantLock lock = new ReentrantLock();
    private final Map<Key, Served> ports = new HashMap<>();
    private volatile BiConsumer<Integer, Protocol> regained = (_, _) -> {};
    private boolean closed;

    public IngressForwarder(Timer timer) {
        this(timer, RelayLimit.ofHeap());
    }

    IngressForwarder(Timer timer, RelayLimit limit) {
        this.limit = limit;
        this.timer = timer;
    }

    /// Replaces the table of ports. Existing connections are not affected.
    public void apply(IngressTable table) {
        lock.lock();
        try {
            if (closed) {
                return;
            }
            var wanted = new HashSet<Key>();
            for (IngressPort port : table.ports()) {
                var key = new Key(port.published(), port.protocol());
                wanted.add(key);
                put(key, port);
            }
            for (Key key : List.copyOf(ports.keySet())) {
                if (!wanted.contains(key)) {
                    shut(key);
                }
            }
        } finally {
            lock.unlock();
        }
    }

    /// Adds or changes one port.
    public void serve(IngressPort port) {
        lock.lock();
        try {
            if (!closed) {
                put(new Key(port.published(), port.protocol()), port);
            }
        } finally {
            lock.unlock();
        }
    }

    /// Stops serving a port.
    public void end(int port, Protocol protocol) {
        lock.lock();
        try {
            shut(new Key(port, protocol));
        } finally {
            lock.unlock();
        }
    }

    /// Whether this node listens on the port.
    public boolean serves(int port, Protocol protocol) {
        lock.lock();
        try {
            Served served = ports.get(new Key(port, protocol));
            return served != null && served.listener != null;
        } finally {
            lock.unlock();
        }
    }

    /// Registers a listener for ports that could not be bound at first and are served now.
    public void onRegained(BiConsumer<Integer, Protocol> listener) {
        regained = listener;
    }

    private void put(Key key, IngressPort port) {
        Served served = ports.get(key);
        if (served == null) {
            open(key, new Backends(port.backends()));
        } else {
            served.backends.replace(port.backends());
        }
    }

    /// Problems by published port, such as `8080/tcp`; empty if all ports are served.
    public Map<String, String> problems() {
        lock.lock();
        try {
            var problems = new TreeMap<String, String>();
            ports.forEach((key, served) -> {
                if (!served.problem.isEmpty()) {
                    problems.put(key.toString(), served.problem);
                }
            });
            return problems;
        } finally {
            lock.unlock();
        }
    }

    private void open(Key key, Backends backends) {
        var served = new Served(backends);
        ports.put(key, served);
        tryOpen(key, served);
    }

    /// Called under the lock.
    private void tryOpen(Key key, Served served) {
        Listener listener =
                switch (key.protocol()) {
                    case TCP ->
                            new TcpListener(
                                    new InetSocketAddress(key.port()),
                                    served.backends,
                                    timer,
                                    limit);
                    case UDP ->
                            new UdpListener(
                                    new InetSocketAddress(key.port()),
                                    served.backends,
                                    limit.flows());
                    case SCTP -> null;
                };
        if (listener == null) {
            String why = "SCTP requires the routing mesh, which is not ready";
            served.problem = "published port " + key + " is not served: " + why;
            LOG.warn("published port {} is not served: {}", key, why);
            return;
        }
        try {
            listener.open();
            served.listener = listener;
            if (!served.problem.isEmpty()) {
                LOG.info("published port {} is available again", key);
                served.problem = "";
                regained.accept(key.port(), key.protocol());
            }
        } catch (IOException e) {
            String problem =
                    "published port " + key + " is not served on this node: " + e.getMessage();
            if (!problem.equals(served.problem)) {
                LOG.warn(
                        "published port {} is not served on this node, retrying every {} s: {}",
                        key,
                        RETRY.toSeconds(),
                        e.getMessage());
            }
            served.problem = problem;
            timer.after(RETRY, () -> retry(key, served));
        }
    }

    private void retry(Key key, Served served) {
        lock.lock();
        try {
            if (!closed && ports.get(key) == served) {
                tryOpen(key, served);
            }
        } finally {
            lock.unlock();
        }
    }

    private void shut(Key key) {
        Served served = ports.remove(key);
        if (served != null && served.listener != null) {
            served.listener.close();
        }
    }

    /// Stops listening; existing connections end with the process.
    @Override
    public void close() {
        lock.lock();
        try {
            closed = true;
            new ArrayList<>(ports.keySet()).forEach(this::shut);
        } finally {
            lock.unlock();
        }
    }
}
