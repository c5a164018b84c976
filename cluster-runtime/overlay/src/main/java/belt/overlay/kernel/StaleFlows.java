package belt.overlay.kernel;

import belt.api.NetworkMessage.Endpoint;
import belt.api.NetworkMessage.EndpointKey;
import belt.api.NetworkMessage.MeshPort;
import belt.api.NetworkMessage.NetworkDelivery;
import belt.api.NetworkMessage.NetworkService;
import belt.core.BeltException;
import belt.linux.TrackedFlows;
import belt.model.Protocol;
import belt.overlay.host.Host;
import belt.overlay.table.NetworkTable;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Addresses of removed or silent tasks, to which the kernel may still forward UDP clients and handshakes.
final class StaleFlows {
    private static final Logger LOG = LoggerFactory.getLogger(StaleFlows.class);

    private final Host host;
    private final Map<String, Set<String>> addresses = new HashMap<>();

    /// The published UDP ports that had a task at the last look.
    private Set<Integer> served = Set.of();

    StaleFlows(Host host) {
        this.host = host;
    }

    /// Records the addresses of removed endpoints.
    void left(Map<EndpointKey, Endpoint> before, Map<EndpointKey, Endpoint> after) {
        before.forEach((key, endpoint) -> {
            if (endpoint.service() != null && !after.containsKey(key)) {
                addresses
                        .computeIfAbsent(host.place(key.network()), _ -> new HashSet<>())
                        .addAll(endpoint.addresses());
            }
        });
    }

    /// Records the addresses that got new connections before, and get none now.
    ///
    /// @param before by place, as is `after`
    void avoided(Map<String, Set<String>> before, Map<String, Set<String>> after) {
        before.forEach((place, targets) ->
                targets.stream()
                        .filter(each -> !after.getOrDefault(place, Set.of()).contains(each))
                        .forEach(each ->
                                addresses.computeIfAbsent(place, _ -> new HashSet<>()).add(each)));
    }

    /// The addresses to which each place redirects new connections.
    Map<String, Set<String>> targets(NetworkTable table) {
        var targets = new HashMap<String, Set<String>>();
        for (NetworkDelivery each : table.networks()) {
            var here = new HashSet<String>();
            for (NetworkService service : table.services(each.network().id())) {
                table.targets(service.key()).forEach(task -> here.addAll(task.addresses()));
            }
            targets.put(host.place(each.network().id()), here);
        }
        var published = new HashSet<String>();
        for (MeshPort port : table.ports()) {
            NetworkTable.Targets chosen = table.targets(port);
            chosen.endpoints().forEach(task -> published.addAll(task.addresses()));
            chosen.others().forEach(task -> published.add(task.address()));
        }
        targets.put(Host.NODE, published);
        return targets;
    }

    /// @param places networks on this node
    /// @param ingress the ingress network's place
    void forget(Set<String> places, String ingress) throws InterruptedException {
        for (Map.Entry<String, Set<String>> each : addresses.entrySet()) {
            if (places.contains(each.getKey())) {
                forget(each.getKey(), each.getValue());
            }
            if (each.getKey().equals(ingress) || each.getKey().equals(Host.NODE)) {
                forget(Host.NODE, each.getValue());
            }
        }
        addresses.clear();
    }

    /// A client that began to send while a port had no task would never be redirected: each datagram renews its flow.
    void forgetEarly(NetworkTable table) throws InterruptedException {
        Set<Integer> now =
                table.ports().stream()
                        .filter(port -> port.protocol() == Protocol.UDP)
                        .filter(port ->
                                !table.targets(port).endpoints().isEmpty()
                                        || !table.targets(port).others().isEmpty())
                        .map(MeshPort::published)
                        .collect(Collectors.toSet());
        var begun = new HashSet<>(now);
        begun.removeAll(served);
        served = now;
        try {
            if (!begun.isEmpty()) {
                host.in(Host.NODE, () -> TrackedFlows.forgetReceived(begun));
            }
        } catch (BeltException e) {
            LOG.warn("cannot delete flows to published ports: {}", e.getMessage());
        }
    }

    private void forget(String place, Set<String> gone) throws InterruptedException {
        try {
            int count = host.in(place, () -> TrackedFlows.forget(gone));
            LOG.debug("deleted {} flows to lost tasks", count);
        } catch (BeltException e) {
            LOG.warn("cannot delete flows to lost tasks: {}", e.getMessage());
        }
    }
}
