package belt.control.https;

import belt.model.NetworkAttachmentConfig;
import belt.model.Task;
import belt.model.TaskState;
import belt.store.View;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Finds the routed networks that the proxy must leave out. Its tasks need an address on each of its networks, so a full one would block
/// the routes and certificates of all applications.
final class FullNetworks {
    /// Replaced proxies usually release their addresses within this time.
    static final Duration GRACE = Duration.ofSeconds(15);

    private FullNetworks() {}

    /// @param nodes how many nodes are to run the proxy
    static Set<String> find(View view, RouteTable table, int nodes, Instant now) {
        List<String> routed =
                table.entries().stream().map(RouteTable.Entry::network).distinct().toList();
        List<String> joined =
                ProxySpec.find(view).stream()
                        .flatMap(proxy -> proxy.spec().task().networks().stream())
                        .map(NetworkAttachmentConfig::target)
                        .filter(routed::contains)
                        .toList();
        boolean stuck =
                waitingTasks(view).stream()
                        .anyMatch(task -> !now.isBefore(task.meta().createdAt().plus(GRACE)));
        // Joining replaces the proxy. Two networks without room for a replacement would displace
        // each other forever.
        int needed = 1 + (joined.stream().allMatch(view::hasFreeAddress) ? nodes : 2 * nodes);
        var full = new TreeSet<String>();
        for (String network : routed) {
            if (joined.contains(network)
                    ? stuck && !view.hasFreeAddress(network)
                    : view.freeAddresses(network) < needed) {
                full.add(network);
            }
        }
        if (!full.isEmpty() && full.size() == routed.size()) {
            // Without any network, the proxy would run in the node's own namespace.
            full.remove(
                    Collections.max(
                            joined.isEmpty() ? routed : joined,
                            Comparator.comparingInt(view::freeAddresses)));
        }
        return full;
    }

    /// The proxy's tasks that have no addresses yet.
    static List<Task> waitingTasks(View view) {
        return ProxySpec.tasks(view).stream()
                .filter(task -> task.number() == 0 && !task.desired().after(TaskState.RUNNING))
                .toList();
    }
}
