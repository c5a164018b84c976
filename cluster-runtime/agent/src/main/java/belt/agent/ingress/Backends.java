package belt.agent.ingress;

import belt.api.NetworkMessage.Backend;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Round-robin over one port's backends. A backend that did not respond is tried last for a moment, but never skipped:
/// when all have failed, all are tried.
final class Backends implements Destination {
    private static final Logger LOG = LoggerFactory.getLogger(Backends.class);

    /// How long a backend may take to accept; a vanished node sends no response at all.
    private static final int CONNECT_MILLIS = 2_000;

    private static final long AVOID_NANOS = Duration.ofSeconds(3).toNanos();

    private final AtomicInteger turn = new AtomicInteger();
    private final ConcurrentHashMap<Backend, Long> failed = new ConcurrentHashMap<>();
    private volatile List<Backend> all;

    Backends(List<Backend> all) {
        this.all = all;
    }

    void replace(List<Backend> next) {
        all = next;
        failed.keySet().retainAll(next);
    }

    /// The backends to try for one new connection, in order of preference.
    List<Backend> inTurn(long nowNanos) {
        List<Backend> now = all;
        var good = new ArrayList<Backend>(now.size());
        var avoided = new ArrayList<Backend>();
        int first = now.isEmpty() ? 0 : Math.floorMod(turn.getAndIncrement(), now.size());
        for (int i = 0; i < now.size(); i++) {
            Backend each = now.get((first + i) % now.size());
            Long since = failed.get(each);
            boolean recently = since != null && nowNanos - since < AVOID_NANOS;
            (recently ? avoided : good).add(each);
        }
        good.addAll(avoided);
        return good;
    }

    void failed(Backend backend, long nowNanos) {
        failed.put(backend, nowNanos);
    }

    void answered(Backend backend) {
        failed.remove(backend);
    }

    @Override
    public Optional<Socket> connect() {
        for (Backend backend : inTurn(System.nanoTime())) {
            try {
                var socket = new Socket();
                // A socket that fails to connect closes itself.
                socket.connect(
                        new InetSocketAddress(backend.address(), backend.port()), CONNECT_MILLIS);
                answered(backend);
                return Optional.of(socket);
            } catch (IOException e) {
                failed(backend, System.nanoTime());
                LOG.debug("backend {} failed: {}", backend, e.getMessage());
            }
        }
        return Optional.empty();
    }

    @Override
    public Optional<Flow> openFlow() throws IOException {
        List<Backend> choice = inTurn(System.nanoTime());
        if (choice.isEmpty()) {
            return Optional.empty();
        }
        Backend backend = choice.getFirst();
        var socket = new DatagramSocket();
        socket.connect(new InetSocketAddress(backend.address(), backend.port()));
        return Optional.of(new Flow(socket, () -> failed(backend, System.nanoTime())));
    }
}
