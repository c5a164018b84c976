package belt.overlay.table;

import belt.api.NetworkMessage.Backend;
import belt.api.NetworkMessage.Endpoint;
import belt.api.NetworkMessage.EndpointKey;
import belt.api.NetworkMessage.Gateway;
import belt.api.NetworkMessage.MeshPort;
import belt.api.NetworkMessage.NetworkDelivery;
import belt.api.NetworkMessage.NetworkService;
import belt.api.NetworkMessage.NetworkUpdate;
import belt.api.NetworkMessage.ServiceKey;
import belt.api.NetworkMessage.Subscriptions;
import belt.model.Protocol;
import belt.model.ServiceId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The networks that this node needs, their endpoints, services and published ports: the sum of all updates. An update
/// costs only its own size. Not thread-safe.
public final class NetworkTable {
    /// @param published the port on every node
    public record PortKey(int published, Protocol protocol) {
        public static PortKey of(MeshPort port) {
            return new PortKey(port.published(), port.protocol());
        }
    }

    private final Map<String, NetworkDelivery> networks = new LinkedHashMap<>();
    private final Map<String, Map<String, Endpoint>> endpoints = new HashMap<>();
    private final Map<ServiceKey, Map<String, Endpoint>> endpointsOf = new HashMap<>();
    private final Map<String, Map<ServiceId, NetworkService>> services = new HashMap<>();
    private final Map<PortKey, MeshPort> ports = new LinkedHashMap<>();
    private final Map<ServiceId, Map<PortKey, MeshPort>> portsOf = new HashMap<>();
    private final Map<Long, Gateway> gateways = new LinkedHashMap<>();
    private long revision;
    private Set<Peer> silent = Set.of();

    /// Applies an update.
    public void apply(NetworkUpdate update) {
        if (update.full()) {
            clear();
        }
        revision = update.revision();
        update.removedNetworks().forEach(this::removeNetwork);
        update.networks().forEach(each -> networks.put(each.network().id(), each));
        update.removedEndpoints().forEach(this::remove);
        update.endpoints().forEach(this::put);
        for (ServiceKey key : update.removedServices()) {
            services.getOrDefault(key.network(), new HashMap<>()).remove(key.service());
        }
        for (NetworkService service : update.services()) {
            services.computeIfAbsent(service.key().network(), _ -> new LinkedHashMap<>())
                    .put(service.key().service(), service);
        }
        update.removedPorts().forEach(port -> removePort(PortKey.of(port)));
        update.ports().forEach(this::put);
        update.removedGateways().forEach(gateways::remove);
        update.gateways().forEach(gateway -> gateways.put(gateway.node(), gateway));
    }

    private void clear() {
        networks.clear();
        endpoints.clear();
        endpointsOf.clear();
        services.clear();
        ports.clear();
        portsOf.clear();
        gateways.clear();
    }

    private void removeNetwork(String id) {
        networks.remove(id);
        services.remove(id);
        new ArrayList<>(endpoints.getOrDefault(id, Map.of()).values())
                .forEach(each -> remove(each.key()));
    }

    private void put(Endpoint endpoint) {
        remove(endpoint.key());
        endpoints
                .computeIfAbsent(endpoint.key().network(), _ -> new LinkedHashMap<>())
                .put(endpoint.key().id(), endpoint);
        if (endpoint.service() != null) {
            endpointsOf
                    .computeIfAbsent(
                            new ServiceKey(endpoint.key().network(), endpoint.service()),
                            _ -> new LinkedHashMap<>())
                    .put(endpoint.key().id(), endpoint);
        }
    }

    private void remove(EndpointKey key) {
        Endpoint gone = removeFrom(endpoints, key.network(), key.id());
        if (gone != null && gone.service() != null) {
            removeFrom(endpointsOf, new ServiceKey(key.network(), gone.service()), key.id());
        }
    }

    private static <K> @org.jspecify.annotations.Nullable Endpoint removeFrom(
            Map<K, Map<String, Endpoint>> maps, K key, String id) {
        Map<String, Endpoint> map = maps.get(key);
        if (map == null) {
            return null;
        }
        Endpoint gone = map.remove(id);
        if (map.isEmpty()) {
            maps.remove(key);
        }
        return gone;
    }

    private void put(MeshPort port) {
        removePort(PortKey.of(port));
        ports.put(PortKey.of(port), port);
        portsOf.computeIfAbsent(port.service(), _ -> new LinkedHashMap<>())
                .put(PortKey.of(port), port);
    }

    private void removePort(PortKey key) {
        MeshPort gone = ports.remove(key);
        if (gone != null) {
            Map<PortKey, MeshPort> others = portsOf.getOrDefault(gone.service(), new HashMap<>());
            others.remove(key);
            if (others.isEmpty()) {
                portsOf.remove(gone.service());
            }
        }
    }

    /// The whole table, as an update for a node without state.
    public NetworkUpdate all() {
        return new NetworkUpdate(
                true,
                revision,
                List.copyOf(networks.values()),
                List.of(),
                endpoints.values().stream().flatMap(each -> each.values().stream()).toList(),
                List.of(),
                services.values().stream().flatMap(each -> each.values().stream()).toList(),
                List.of(),
                List.copyOf(ports.values()),
                List.of(),
                List.copyOf(gateways.values()),
                List.of());
    }

    /// What the node reports to the leader when it connects.
    public Subscriptions subscriptions() {
        List<NetworkService> subscribed =
                services.values().stream()
                        .flatMap(each -> each.values().stream())
                        .filter(each -> !each.subscribers().isEmpty())
                        .map(each ->
                                new NetworkService(
                                        each.key(),
                                        List.of(),
                                        List.of(),
                                        each.subscribers(),
                                        List.of(),
                                        ""))
                        .toList();
        if (ingress().filter(NetworkDelivery::onDemand).isEmpty()) {
            return new Subscriptions(subscribed, List.of(), List.of());
        }
        return new Subscriptions(
                subscribed,
                ports.values().stream()
                        .filter(port -> !port.onDemand())
                        .map(MeshPort::service)
                        .distinct()
                        .toList(),
                List.copyOf(gateways.keySet()));
    }

    /// The revision of the last update.
    public long revision() {
        return revision;
    }

    public Collection<NetworkDelivery> networks() {
        return Collections.unmodifiableCollection(networks.values());
    }

    public Optional<NetworkDelivery> network(String id) {
        return Optional.ofNullable(networks.get(id));
    }

    public Collection<Endpoint> endpoints(String network) {
        return Collections.unmodifiableCollection(
                endpoints.getOrDefault(network, Map.of()).values());
    }

    public Optional<Endpoint> endpoint(EndpointKey key) {
        return Optional.ofNullable(endpoints.getOrDefault(key.network(), Map.of()).get(key.id()));
    }

    /// The endpoints of a service on a network, including those that do not serve.
    public Collection<Endpoint> endpointsOf(ServiceKey service) {
        return Collections.unmodifiableCollection(
                endpointsOf.getOrDefault(service, Map.of()).values());
    }

    /// Replaces the peers that do not answer this node. They are no part of any update.
    public void silent(Set<Peer> peers) {
        silent = Set.copyOf(peers);
    }

    /// The endpoints of a service that get new connections: those that serve, without those of silent peers unless
    /// that leaves none.
    public List<Endpoint> targets(ServiceKey service) {
        return choose(service, List.of()).endpoints();
    }

    /// @param endpoints on the ingress network
    /// @param others of {@link MeshPort#others}
    public record Targets(List<Endpoint> endpoints, List<Backend> others) {}

    /// The same for a published port.
    public Targets targets(MeshPort port) {
        String network = ingress().map(each -> each.network().id()).orElse("");
        return choose(new ServiceKey(network, port.service()), port.others());
    }

    /// The targets that a node uses. It keeps visitors with its own proxy, which is the only one that cannot be replaced while this node's
    /// beltd is stopped.
    ///
    /// @param own the node's address
    public Targets targets(MeshPort port, String own) {
        Targets all = targets(port);
        List<Endpoint> local =
                all.endpoints().stream()
                        .filter(each -> port.proxy() && each.host().equals(own))
                        .toList();
        return local.isEmpty() ? all : new Targets(local, List.of());
    }

    private Targets choose(ServiceKey service, List<Backend> others) {
        var all =
                new Targets(
                        endpointsOf(service).stream().filter(Endpoint::serving).toList(), others);
        if (silent.isEmpty()) {
            return all;
        }
        var heard =
                new Targets(
                        all.endpoints().stream()
                                .filter(each -> !silent.contains(Peer.of(each)))
                                .toList(),
                        others.stream().filter(each -> !silent.contains(Peer.of(each))).toList());
        return heard.endpoints().isEmpty() && heard.others().isEmpty() ? all : heard;
    }

    public Collection<NetworkService> services(String network) {
        return Collections.unmodifiableCollection(
                services.getOrDefault(network, Map.of()).values());
    }

    public Optional<NetworkService> service(ServiceKey key) {
        return Optional.ofNullable(
                services.getOrDefault(key.network(), Map.of()).get(key.service()));
    }

    public Collection<MeshPort> ports() {
        return Collections.unmodifiableCollection(ports.values());
    }

    public Optional<MeshPort> port(PortKey key) {
        return Optional.ofNullable(ports.get(key));
    }

    /// The ports that are forwarded to a service.
    public Collection<MeshPort> portsOf(ServiceId service) {
        return Collections.unmodifiableCollection(portsOf.getOrDefault(service, Map.of()).values());
    }

    /// The ingress network.
    public Optional<NetworkDelivery> ingress() {
        return networks.values().stream()
                .filter(each -> each.network().spec().ingress())
                .findFirst();
    }

    public Optional<Gateway> gateway(long node) {
        return Optional.ofNullable(gateways.get(node));
    }

    public Collection<Gateway> gateways() {
        return Collections.unmodifiableCollection(gateways.values());
    }
}
