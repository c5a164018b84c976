package belt.overlay.diagnosis;

import belt.overlay.host.Host;
import java.net.InetAddress;
import java.time.Duration;
import java.util.concurrent.atomic.LongAdder;

/// Tries a path to another node from time to time: sends a ping to a task there, through the ingress network. Counts
/// only, so that any number of nodes costs the same.
public final class PathWatch {
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final Host host;
    private final LongAdder probes = new LongAdder();
    private final LongAdder lost = new LongAdder();

    public PathWatch(Host host) {
        this.host = host;
    }

    /// Tries a path, and a lost ping once again.
    ///
    /// @param ingress the id of the ingress network
    /// @param address of a task on another node
    /// @return whether it answered
    public boolean tryPath(String ingress, String address) throws InterruptedException {
        probes.increment();
        boolean answered = ping(ingress, address);
        if (!answered) {
            answered = ping(ingress, address);
        }
        if (!answered) {
            lost.increment();
        }
        return answered;
    }

    private boolean ping(String ingress, String address) throws InterruptedException {
        return host.in(
                host.place(ingress),
                () ->
                        InetAddress.ofLiteral(address)
                                .isReachable(Math.toIntExact(TIMEOUT.toMillis())));
    }

    /// How many paths were tried since the start.
    public long probes() {
        return probes.sum();
    }

    /// How many of them lost the pings.
    public long lost() {
        return lost.sum();
    }
}
