package belt.control.dispatcher;

import belt.api.NetworkMessage.Endpoint;
import belt.api.NetworkMessage.EndpointKey;
import belt.api.NetworkMessage.Gateway;
import belt.api.NetworkMessage.MeshPort;
import belt.api.NetworkMessage.NetworkDelivery;
import belt.api.NetworkMessage.NetworkService;
import belt.api.NetworkMessage.NetworkUpdate;
import belt.api.NetworkMessage.ServiceKey;
import belt.api.NetworkMessage.ServingChange;
import belt.api.NetworkMessage.ServingChange.To;
import belt.api.NetworkMessage.SitePeer;
import belt.model.Protocol;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The changes of the cluster's networks that one node has not received yet. Of two changes of the same object the
/// later one counts.
final class PendingNetworkUpdate {
    private record PortKey(int published, Protocol protocol) {}

    /// Changed objects by their keys; null for removed ones.
    private static final class Pending<K, V> {
        private final Map<K, @Nullable V> values = new LinkedHashMap<>();

        void put(K key, @Nullable V value) {
            values.put(key, value);
        }

        boolean isGone(K key) {
            return values.containsKey(key) && values.get(key) == null;
        }

        List<V> changed() {
            var all = new ArrayList<V>(values.size());
            for (V value : values.values()) {
                if (value != null) {
                    all.add(value);
                }
            }
            return all;
        }

        List<K> gone() {
            var all = new ArrayList<K>();
            for (Map.Entry<K, @Nullable V> each : values.entrySet()) {
                if (each.getValue() == null) {
                    all.add(each.getKey());
                }
            }
            return all;
        }
    }

    /// Whether the node's beltd supports sites. One that does not is in the default site, and learns of no other: it
    /// would send there in the clear.
    boolean knowsSites = true;

    private boolean full;

    /// Networks that the node has left and joined again since: its state of them is obsolete.
    private final Set<String> renewed = new LinkedHashSet<>();

    private Pending<String, NetworkDelivery> networks = new Pending<>();
    private Pending<EndpointKey, Endpoint> endpoints = new Pending<>();
    private Map<EndpointKey, To> serving = new HashMap<>();
    private Pending<ServiceKey, NetworkService> services = new Pending<>();
    private Pending<PortKey, MeshPort> ports = new Pending<>();
    private final List<MeshPort> removedPorts = new ArrayList<>();
    private Pending<Long, Gateway> gateways = new Pending<>();

    /// Discards the node's state; everything that it needs follows.
    void beginAnew() {
        clear();
        full = true;
    }

    private void clear() {
        full = false;
        renewed.clear();
        networks = new Pending<>();
        endpoints = new Pending<>();
        serving = new HashMap<>();
        services = new Pending<>();
        ports = new Pending<>();
        removedPorts.clear();
        gateways = new Pending<>();
    }

    void network(String id, @Nullable NetworkDelivery delivery) {
        if (delivery == null) {
            endpoints.values.keySet().removeIf(each -> each.network().equals(id));
            serving.keySet().removeIf(each -> each.network().equals(id));
            services.values.keySet().removeIf(each -> each.network().equals(id));
            renewed.remove(id);
        } else if (networks.isGone(id)) {
            renewed.add(id);
        }
        networks.put(id, delivery);
    }

    void endpoint(EndpointKey key, @Nullable Endpoint endpoint) {
        endpoints.put(key, endpoint == null || isHidden(endpoint.peer()) ? null : endpoint);
        serving.remove(key);
    }

    /// The same for an endpoint that the node was told of, if only {@link Endpoint#serving} has changed.
    void serving(Endpoint endpoint) {
        if (!endpoints.values.containsKey(endpoint.key())) {
            serving.put(endpoint.key(), endpoint.serving() ? To.SERVING : To.RESTING);
        } else {
            endpoint(endpoint.key(), endpoint);
        }
    }

    /// The node is to hear no more of an endpoint that still exists.
    void withdraw(EndpointKey key) {
        endpoints.values.remove(key);
        serving.put(key, To.WITHDRAWN);
    }

    void service(ServiceKey key, @Nullable NetworkService service) {
        services.put(key, service);
    }

    void port(MeshPort port) {
        ports.put(new PortKey(port.published(), port.protocol()), port);
    }

    void portGone(MeshPort port) {
        ports.put(new PortKey(port.published(), port.protocol()), null);
        removedPorts.add(port);
    }

    void gateway(long node, @Nullable Gateway gateway) {
        gateways.put(node, gateway == null || isHidden(gateway.peer()) ? null : gateway);
    }

    private boolean isHidden(@Nullable SitePeer peer) {
        return !knowsSites && peer != null && !peer.location().site().isEmpty();
    }

    boolean isEmpty() {
        return !full
                && networks.values.isEmpty()
                && endpoints.values.isEmpty()
                && serving.isEmpty()
                && services.values.isEmpty()
                && ports.values.isEmpty()
                && gateways.values.isEmpty();
    }

    /// Returns and clears all changes, as one update.
    NetworkUpdate take(long revision) {
        List<PortKey> gone = ports.gone();
        var goneNetworks = new ArrayList<>(networks.gone());
        goneNetworks.addAll(renewed);
        var update =
                new NetworkUpdate(
                        full,
                        revision,
                        networks.changed(),
                        goneNetworks,
                        endpoints.changed(),
                        endpoints.gone(),
                        services.changed(),
                        services.gone(),
                        ports.changed(),
                        removedPorts.stream()
                                .filter(each ->
                                        gone.contains(
                                                new PortKey(each.published(), each.protocol())))
                                .toList(),
                        gateways.changed(),
                        gateways.gone(),
                        servingChanges());
        clear();
        return update;
    }

    private List<ServingChange> servingChanges() {
        record Kind(String network, To to) {}
        var ids = new HashMap<Kind, List<String>>();
        serving.forEach((key, to) ->
                ids.computeIfAbsent(new Kind(key.network(), to), _ -> new ArrayList<>())
                        .add(key.id()));
        var changes = new ArrayList<ServingChange>();
        ids.forEach(
                (kind, some) -> changes.add(new ServingChange(kind.network(), kind.to(), some)));
        return changes;
    }
}
