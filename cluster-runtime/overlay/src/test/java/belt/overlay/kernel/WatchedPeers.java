package belt.overlay.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.Deadline;
import belt.overlay.host.Host;
import belt.overlay.peers.PeerWatch;
import belt.overlay.peers.PingTargets;
import belt.overlay.table.Peer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/// A {@link PeerWatch} on a node of the lab, connected to its kernel as beltd does.
final class WatchedPeers implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final PeerWatch watch;
    private volatile Set<Peer> avoided = Set.of();

    /// Returns when each network has had a reply.
    WatchedPeers(Host host, KernelNetworks kernel, Map<Peer, PingTargets> peers)
            throws InterruptedException {
        var before = new HashMap<String, String>();
        for (Peer peer : peers.keySet()) {
            String place =
                    peer.network().equals(Peer.DIRECT) ? Host.NODE : host.place(peer.network());
            before.put(place, replies(host, place));
        }
        watch =
                new PeerWatch(
                        host,
                        () -> peers,
                        silent -> {
                            kernel.avoid(silent).join();
                            avoided = silent;
                        });
        watch.start();
        for (String place : before.keySet()) {
            assertThat(
                            Deadline.in(TIMEOUT)
                                    .await(
                                            POLL_INTERVAL,
                                            () -> !replies(host, place).equals(before.get(place))))
                    .as("a reply in '%s'", place)
                    .isTrue();
        }
    }

    private static String replies(Host host, String place) throws InterruptedException {
        return host.output(place, "nstat", "-asz", "IcmpInEchoReps");
    }

    void awaitAvoided(Set<Peer> peers) throws InterruptedException {
        Deadline.in(TIMEOUT).await(POLL_INTERVAL, () -> avoided.equals(peers));
        assertThat(avoided).isEqualTo(peers);
    }

    @Override
    public void close() {
        watch.close();
    }
}
