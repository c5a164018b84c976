package belt.control.allocator;

import belt.model.Network;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.Task;
import belt.model.TaskState;
import belt.model.route.ProxyLabels;
import belt.net.Cidr;
import belt.store.View;
import java.util.stream.Stream;

/// Reserves addresses on routed networks, so that scaling a service cannot prevent the replacement of the proxy.
public final class ProxyAddresses {
    /// The first, last and gateway addresses, and those of one service with one task.
    private static final int MIN_OTHER_ADDRESSES = 5;

    private ProxyAddresses() {}

    /// How many more tasks of a service leave the reserve intact; {@link Long#MAX_VALUE} if nothing is reserved. A service can always have one.
    public static long roomFor(View view, ServiceId service, Network network) {
        long reserved =
                view.serviceByName(ProxyLabels.SERVICE)
                        .filter(proxy ->
                                ProxyLabels.isProxy(proxy.spec().labels())
                                        && !proxy.id().equals(service))
                        .map(proxy -> reserved(view, proxy, network))
                        .orElse(0L);
        if (reserved <= 0) {
            return Long.MAX_VALUE;
        }
        long room = view.freeAddresses(network.id()) - reserved;
        return room > 0 ? room : holders(view, service, network).findAny().isPresent() ? 0 : 1;
    }

    /// A virtual address and one for each node, and another for each node's replacement unless the network is small.
    private static long reserved(View view, Service proxy, Network network) {
        boolean joined =
                proxy.virtualAddresses().stream()
                        .anyMatch(each -> each.network().equals(network.id()));
        boolean waiting =
                proxy.spec().labels().entrySet().stream()
                        .anyMatch(label ->
                                label.getKey().startsWith(ProxyLabels.FULL_NETWORK)
                                        && label.getValue().equals(network.id()));
        if (!joined && !waiting) {
            return 0;
        }
        long nodes =
                view.tasksOf(proxy.id()).stream()
                        .filter(task -> !task.desired().after(TaskState.RUNNING))
                        .map(Task::nodeId)
                        .distinct()
                        .count();
        if (nodes + 1 + MIN_OTHER_ADDRESSES > size(network)) {
            return 0;
        }
        long tasks = 2 * nodes <= share(network) ? 2 * nodes : nodes;
        return tasks + (joined ? 0 : 1) - holders(view, proxy.id(), network).count();
    }

    private static Stream<Task> holders(View view, ServiceId service, Network network) {
        return view.tasksOf(service).stream()
                .filter(task -> !task.state().terminal())
                .filter(task ->
                        task.attachments().stream()
                                .anyMatch(each -> each.network().equals(network.id())));
    }

    /// How many addresses may be set aside for new or replaced proxies.
    public static long share(Network network) {
        return size(network) / 4;
    }

    private static long size(Network network) {
        return network.subnets().stream()
                .map(subnet -> Cidr.parse(subnet.addresses()))
                .filter(range -> !range.isIpv6())
                .mapToLong(range -> range.size().longValue())
                .sum();
    }
}
