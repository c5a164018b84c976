package belt.control.dispatcher;

import belt.model.Node;
import belt.model.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/// Gives more time to a node whose beltd is restarted by an upgrade, while its containers run on. A small machine may need
/// longer than three heartbeats to start beltd. Used only by the dispatcher's thread.
final class RestartGrace {

    static final Duration GRACE = Duration.ofMinutes(2);

    /// An announcement that a killed belt has left behind must not delay the notice of a failure for ever.
    static final Duration VALID = Duration.ofMinutes(15);

    private record Announced(String value, long atNanos, boolean withdrawn) {}

    private final Map<NodeId, Announced> announced = new HashMap<>();

    /// How long a node may be silent. Called for each node at each check, which is how an announcement's age is known.
    long nanos(Node node, long usualNanos, long nowNanos) {
        String value = node.spec().operations().restart();
        Announced first = announced.get(node.id());
        if (value != null && (first == null || first.withdrawn() || !first.value().equals(value))) {
            first = new Announced(value, nowNanos, false);
            announced.put(node.id(), first);
        } else if (first == null) {
            return usualNanos;
        } else if (value == null) {
            announced.put(node.id(), new Announced(first.value(), first.atNanos(), true));
        }
        boolean valid = nowNanos - first.atNanos() < VALID.toNanos();
        return valid ? Math.max(usualNanos, GRACE.toNanos()) : usualNanos;
    }

    /// An upgrade withdraws its announcement when the new beltd answers, which can be before that beltd has a session. The grace
    /// therefore lasts until the node's next message.
    void heard(NodeId id) {
        announced.computeIfPresent(id, (_, each) -> each.withdrawn() ? null : each);
    }

    void forget(NodeId id) {
        announced.remove(id);
    }
}
