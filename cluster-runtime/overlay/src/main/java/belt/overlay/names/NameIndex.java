package belt.overlay.names;

import belt.api.NetworkMessage.Endpoint;
import belt.api.NetworkMessage.EndpointKey;
import belt.api.NetworkMessage.MeshPort;
import belt.api.NetworkMessage.NetworkDelivery;
import belt.api.NetworkMessage.NetworkService;
import belt.api.NetworkMessage.NetworkUpdate;
import belt.api.NetworkMessage.ServiceKey;
import belt.api.NetworkMessage.Subscriptions;
import belt.overlay.table.NetworkTable;
import belt.overlay.table.Peer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Names and addresses of all networks of this node, indexed so that an update costs only its own size and a query one
/// look-up. The ingress network has no names: it only connects published ports to their tasks.
public final class NameIndex {
    /// A name or an address on a network.
    private record Key(String network, String text) {
        static Key name(String network, String name) {
            return new Key(network, name.toLowerCase(Locale.ROOT));
        }
    }

    private final NetworkTable table = new NetworkTable();
    private final Map<Key, Set<ServiceKey>> services = new HashMap<>();
    private final Map<Key, Set<EndpointKey>> endpoints = new HashMap<>();
    private final Map<Key, EndpointKey> addresses = new HashMap<>();
    private final Map<Key, NetworkService> virtual = new HashMap<>();
    private final Map<String, Set<String>> networksOf = new HashMap<>();
    private final ReadWriteLock lock = new ReentrantReadWriteLock();

    /// Applies an update; later responses reflect it.
    public void apply(NetworkUpdate update) {
        lock.writeLock().lock();
        try {
            if (update.full()) {
                services.clear();
                endpoints.clear();
                addresses.clear();
                virtual.clear();
                networksOf.clear();
            } else {
                forget(update);
            }
            table.apply(update);
            update.services().forEach(this::add);
            update.endpoints().forEach(this::add);
        } finally {
            lock.writeLock().unlock();
        }
    }

    /// Leaves the tasks of these peers out of their services' addresses.
    public void avoid(Set<Peer> silent) {
        lock.writeLock().lock();
        try {
            table.silent(silent);
        } finally {
            lock.writeLock().unlock();
        }
    }

    private void forget(NetworkUpdate update) {
        for (String network : update.removedNetworks()) {
            table.services(network).forEach(this::remove);
            table.endpoints(network).forEach(this::remove);
        }
        Stream.concat(
                        update.removedServices().stream(),
                        update.services().stream().map(NetworkService::key))
                .forEach(key -> table.service(key).ifPresent(this::remove));
        Stream.concat(
                        update.removedEndpoints().stream(),
                        update.endpoints().stream().map(Endpoint::key))
                .forEach(key -> table.endpoint(key).ifPresent(this::remove));
    }

    private void add(NetworkService service) {
        for (String name : service.names()) {
            services.computeIfAbsent(
                            Key.name(service.key().network(), name), _ -> new LinkedHashSet<>())
                    .add(service.key());
        }
        service.virtualAddresses()
                .forEach(each -> virtual.put(new Key(service.key().network(), each), service));
    }

    private void remove(NetworkService service) {
        service.virtualAddresses()
                .forEach(each -> virtual.remove(new Key(service.key().network(), each)));
        for (String name : service.names()) {
            drop(services, Key.name(service.key().network(), name), service.key());
        }
    }

    private void add(Endpoint endpoint) {
        String network = endpoint.key().network();
        for (String name : endpoint.names()) {
            endpoints
                    .computeIfAbsent(Key.name(network, name), _ -> new LinkedHashSet<>())
                    .add(endpoint.key());
        }
        for (String address : endpoint.addresses()) {
            addresses.put(new Key(network, address), endpoint.key());
        }
        networksOf.computeIfAbsent(endpoint.key().id(), _ -> new LinkedHashSet<>()).add(network);
    }

    private void remove(Endpoint endpoint) {
        String network = endpoint.key().network();
        for (String name : endpoint.names()) {
            drop(endpoints, Key.name(network, name), endpoint.key());
        }
        for (String address : endpoint.addresses()) {
            addresses.remove(new Key(network, address), endpoint.key());
        }
        drop(networksOf, endpoint.key().id(), network);
    }

    private static <K, V> void drop(Map<K, Set<V>> sets, K key, V value) {
        sets.computeIfPresent(
                key,
                (_, set) -> {
                    set.remove(value);
                    return set.isEmpty() ? null : set;
                });
    }

    /// Identifies a client by its address, with the networks that it can see.
    ///
    /// @param network where the query arrived
    /// @param address the client's
    public Asker asker(String network, String address) {
        lock.readLock().lock();
        try {
            EndpointKey key = addresses.get(new Key(network, address));
            Collection<String> ids =
                    key == null ? Set.of(network) : networksOf.getOrDefault(key.id(), Set.of());
            List<NetworkDelivery> seen =
                    ids.stream().flatMap(id -> table.network(id).stream()).toList();
            return new Asker(
                    key == null ? "" : key.id(),
                    seen.stream()
                            .filter(each -> !each.network().spec().ingress())
                            .map(each ->
                                    new Scope(
                                            each.network().id(),
                                            each.network().spec().name(),
                                            each.partial(),
                                            each.onDemand()))
                            .sorted(searchOrder(network))
                            .toList(),
                    seen.stream().anyMatch(each -> !each.network().spec().internal()),
                    key == null ? "" : projectOf(key.id(), ids));
        } finally {
            lock.readLock().unlock();
        }
    }

    private String projectOf(String endpoint, Collection<String> networks) {
        return networks.stream()
                .flatMap(network -> table.endpoint(new EndpointKey(network, endpoint)).stream())
                .flatMap(each -> table.service(each.owner()).stream())
                .map(NetworkService::project)
                .filter(project -> !project.isEmpty())
                .findFirst()
                .orElse("");
    }

    /// Tasks query the gateway of their first network. The order of updates must not matter, because it differs after a restart.
    private static Comparator<Scope> searchOrder(String queried) {
        return Comparator.comparing((Scope each) -> !each.id().equals(queried))
                .thenComparing(Scope::name);
    }

    /// @param id the task's or attachment's id; empty if the address is unknown
    /// @param networks searched for names, in this order
    /// @param hasWayOut whether external names may be resolved
    /// @param project its Compose project; empty if it has none
    public record Asker(String id, List<Scope> networks, boolean hasWayOut, String project) {}

    /// A network by id and name.
    ///
    /// @param partial whether it has tasks that are not in this index
    /// @param onDemand whether it has services that are not in this index
    public record Scope(String id, String name, boolean partial, boolean onDemand) {}

    /// The service of a task that has to subscribe before a name is resolved; empty if no subscription is missing.
    ///
    /// @param plausible whether the name may belong to the cluster even though this index lacks it
    Optional<ServiceKey> findSubscriber(
            String network, String name, String asker, boolean plausible) {
        return read(() -> {
            var targets = new ArrayList<ServiceKey>();
            boolean shared = false;
            for (Key key : List.of(Key.name(network, name), Key.name(network, afterTasks(name)))) {
                for (ServiceKey service : services.getOrDefault(key, Set.of())) {
                    targets.add(service);
                    shared |=
                            table.service(service)
                                    .filter(each -> each.sharedNames().contains(key.text()))
                                    .isPresent();
                }
            }
            endpoints
                    .getOrDefault(Key.name(network, name), Set.of())
                    .forEach(key ->
                            table.endpoint(key).ifPresent(each -> targets.add(each.owner())));
            boolean incomplete = shared || (plausible && targets.isEmpty());
            return table.endpoint(new EndpointKey(network, asker))
                    .map(Endpoint::owner)
                    .filter(source ->
                            incomplete
                                    || !targets.stream()
                                            .allMatch(target -> isSubscribed(source, target)));
        });
    }

    /// Whether a service has subscribed to the owner of an address.
    public boolean isSubscribed(ServiceKey source, String address) {
        return read(() ->
                findEndpoint(source.network(), address)
                        .map(Endpoint::owner)
                        .or(() ->
                                Optional.ofNullable(virtual.get(new Key(source.network(), address)))
                                        .map(NetworkService::key))
                        .filter(target -> isSubscribed(source, target))
                        .isPresent());
    }

    private boolean isSubscribed(ServiceKey source, ServiceKey target) {
        return table.service(target)
                .filter(each -> each.subscribers().contains(source.service()))
                .isPresent();
    }

    public Optional<Endpoint> findEndpoint(String network, String address) {
        return read(() ->
                Optional.ofNullable(addresses.get(new Key(network, address)))
                        .flatMap(table::endpoint));
    }

    /// The published ports to which the node has not subscribed.
    public List<MeshPort> onDemandPorts() {
        return read(() -> table.ports().stream().filter(MeshPort::onDemand).toList());
    }

    public Subscriptions subscriptions() {
        return read(table::subscriptions);
    }

    private <T> T read(Supplier<T> query) {
        lock.readLock().lock();
        try {
            return query.get();
        } finally {
            lock.readLock().unlock();
        }
    }

    /// Whether an endpoint or a service has an address on a network.
    public boolean has(String network, String address) {
        var key = new Key(network, address);
        lock.readLock().lock();
        try {
            return addresses.containsKey(key) || virtual.containsKey(key);
        } finally {
            lock.readLock().unlock();
        }
    }

    /// The result of a look-up on one network.
    ///
    /// @param known whether the name exists, even if it has no address at the moment
    /// @param addresses those that serve
    /// @param standby to use if no network has a serving address for the name
    /// @param undecided whether the result depends on a leader that did not respond
    public record Found(
            boolean known, List<String> addresses, List<String> standby, boolean undecided) {
        static final Found NOTHING = new Found(false, List.of(), List.of());
        static final Found UNDECIDED = new Found(true, List.of(), List.of(), true);

        Found(boolean known, List<String> addresses, List<String> standby) {
            this(known, addresses, standby, false);
        }

        boolean endsSearch() {
            return undecided || !addresses.isEmpty();
        }

        Found or(Found other) {
            return new Found(
                    known || other.known,
                    addresses.isEmpty() ? other.addresses : addresses,
                    standby.isEmpty() ? other.standby : standby,
                    undecided || other.undecided);
        }

        List<String> best() {
            return addresses.isEmpty() ? standby : addresses;
        }
    }

    /// A service's name resolves to its virtual addresses, or to its endpoints if it has none; with the prefix `tasks.`
    /// always to its serving endpoints.
    ///
    /// @param asker the id of the task that asks
    public Found find(String network, String name, String asker) {
        return find(network, name, asker, "");
    }

    /// Whether a service of a project has a name on a network.
    boolean isOwn(String network, String name, String project) {
        return !project.isEmpty()
                && read(() ->
                        !named(network, name, project).isEmpty()
                                || !named(network, afterTasks(name), project).isEmpty());
    }

    private Set<ServiceKey> named(String network, String name, String project) {
        Set<ServiceKey> all = services.getOrDefault(Key.name(network, name), Set.of());
        return project.isEmpty()
                ? all
                : all.stream()
                        .filter(key ->
                                table.service(key)
                                        .filter(each -> each.project().equals(project))
                                        .isPresent())
                        .collect(Collectors.toSet());
    }

    /// @param project finds only its services; empty for all services and containers
    Found find(String network, String name, String asker, String project) {
        lock.readLock().lock();
        try {
            var found = new ArrayList<String>();
            Set<ServiceKey> named = named(network, name, project);
            named.forEach(key -> found.addAll(behind(key, asker)));
            Set<EndpointKey> single =
                    project.isEmpty()
                            ? endpoints.getOrDefault(Key.name(network, name), Set.of())
                            : Set.of();
            for (EndpointKey key : single) {
                table.endpoint(key)
                        .filter(Endpoint::serving)
                        .ifPresent(each -> found.addAll(each.addresses()));
            }
            String service = afterTasks(name);
            Set<ServiceKey> listed =
                    service.isEmpty() ? Set.of() : named(network, service, project);
            listed.forEach(key -> found.addAll(serving(key)));
            boolean known = !named.isEmpty() || !single.isEmpty() || !listed.isEmpty();
            return new Found(
                    known,
                    found.stream().distinct().toList(),
                    found.isEmpty() ? standby(named, single) : List.of());
        } finally {
            lock.readLock().unlock();
        }
    }

    /// All names that {@link #find} knows on a network.
    List<String> names(String network) {
        lock.readLock().lock();
        try {
            var names = new ArrayList<String>();
            for (NetworkService service : table.services(network)) {
                names.addAll(service.names());
                service.names().forEach(name -> names.add("tasks." + name));
            }
            table.endpoints(network).forEach(endpoint -> names.addAll(endpoint.names()));
            return names;
        } finally {
            lock.readLock().unlock();
        }
    }

    private static String afterTasks(String name) {
        return name.regionMatches(true, 0, "tasks.", 0, 6) ? name.substring(6) : "";
    }

    /// While no task serves, a starting task gets its own address for its service, so that its health check can use the name. Otherwise
    /// it must reach its peers, or a replica that joins them by this name would start a cluster of its own.
    private List<String> behind(ServiceKey key, String asker) {
        List<String> serving = serving(key);
        if (serving.isEmpty()) {
            return table.endpoint(new EndpointKey(key.network(), asker))
                    .filter(each -> key.service().equals(each.service()))
                    .map(Endpoint::addresses)
                    .orElse(List.of());
        }
        List<String> virtual = virtualAddresses(key);
        return virtual.isEmpty() ? serving : virtual;
    }

    /// Programs such as nginx exit if a name does not resolve when they start.
    private List<String> standby(Set<ServiceKey> named, Set<EndpointKey> single) {
        var found = new LinkedHashSet<String>();
        for (ServiceKey key : named) {
            found.addAll(virtualAddresses(key));
            if (virtualAddresses(key).isEmpty()) {
                table.endpointsOf(key).forEach(each -> found.addAll(each.addresses()));
            }
        }
        if (found.isEmpty()) {
            single.forEach(
                    key -> table.endpoint(key).ifPresent(each -> found.addAll(each.addresses())));
        }
        return List.copyOf(found);
    }

    private List<String> virtualAddresses(ServiceKey key) {
        return table.service(key).map(NetworkService::virtualAddresses).orElse(List.of());
    }

    private List<String> serving(ServiceKey key) {
        return table.targets(key).stream().flatMap(each -> each.addresses().stream()).toList();
    }

    /// The first name of the task, container or service with an address on a network; empty if there is none.
    public String nameOf(String network, String address) {
        lock.readLock().lock();
        try {
            EndpointKey key = addresses.get(new Key(network, address));
            return key == null
                    ? Optional.ofNullable(virtual.get(new Key(network, address))).stream()
                            .flatMap(each -> each.names().stream())
                            .findFirst()
                            .orElse("")
                    : table.endpoint(key).stream()
                            .flatMap(each -> each.names().stream())
                            .findFirst()
                            .orElse("");
        } finally {
            lock.readLock().unlock();
        }
    }
}
