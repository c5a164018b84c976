package belt.agent.health;

import belt.core.ClusterPorts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/// Tells a node that is cut off from the overlay networks from one whose peers have died: the peers' machines still respond.
///
/// @param cutOff the addresses of the nodes whose tasks have gone silent, while the tasks of no node answer; otherwise empty
record OverlayProbe(Supplier<Set<String>> cutOff, ConnectionProbe.Opener opener)
        implements WorkCheck.Probe {
    /// With a single one, the fault may as well be there.
    private static final int WITNESSES = 2;

    private static final int MAX_TRIED = 4;

    boolean isDoubted() {
        return cutOff.get().size() >= WITNESSES;
    }

    @Override
    public void run() throws IOException {
        var silent = new ArrayList<>(cutOff.get());
        if (silent.size() < WITNESSES) {
            return;
        }
        Collections.shuffle(silent);
        List<String> alive =
                silent.stream()
                        .limit(MAX_TRIED)
                        .filter(host ->
                                opener.knock(
                                                InetSocketAddress.createUnresolved(
                                                        host, ClusterPorts.IMAGES))
                                        .isEmpty())
                        .limit(WITNESSES)
                        .sorted()
                        .toList();
        if (alive.size() == WITNESSES) {
            throw new IOException(
                    String.join(" and ", alive)
                            + " respond, but their tasks do not; a firewall may drop VXLAN or WireGuard packets");
        }
    }
}
