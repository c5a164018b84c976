package belt.control.dispatcher;

import belt.api.NetworkMessage.Endpoint;
import belt.api.NetworkMessage.EndpointKey;
import belt.api.NetworkMessage.NetworkService;
import belt.api.NetworkMessage.ServiceKey;
import belt.model.ServiceId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Decides which nodes receive which services on one on-demand network.
///
/// Two services become *peers* when a task of one calls the other, and remain peers until one is removed. A node receives the services
/// that it runs and their peers. The relation is symmetric, so replies find their way, and new tasks inherit it. On the ingress network,
/// a node receives the services that it runs and those whose published ports have had clients on it.
///
/// A *legacy* node cannot subscribe, because it has missed the switch. It receives everything, and all nodes can reply
/// to it. Used only by the dispatcher's thread.
final class OnDemandNetwork {
    private static final String TASKS_PREFIX = "tasks.";

    /// A service or a standalone container.
    private static final class Member {
        final ServiceKey key;

        /// Without the endpoints of a large service, which {@link PartialNetwork} distributes.
        final Map<String, Endpoint> endpoints = new HashMap<>();

        /// The number of endpoints on each node.
        final Map<Long, Integer> hosts = new HashMap<>();

        final Set<Member> peers = new LinkedHashSet<>();

        /// The nodes on which its published ports have had clients.
        final Set<Long> entryNodes = new HashSet<>();

        /// The nodes that receive it, each with the local services that need it.
        final Map<Long, List<ServiceId>> subscribers = new HashMap<>();

        @Nullable NetworkService definition;
        List<String> sharedNames = List.of();

        Member(ServiceKey key) {
            this.key = key;
        }
    }

    private final String id;
    private final Audience audience;
    private final @Nullable ReplyGateways gateways;
    private final Map<ServiceId, Member> members = new HashMap<>();
    private final Map<String, Endpoint> endpoints = new HashMap<>();
    private final EndpointIndex byAddress =
            new EndpointIndex(endpoints.values(), Endpoint::addresses);
    private final EndpointIndex byName = new EndpointIndex(endpoints.values(), Endpoint::names);

    /// Services by their names in lower case, and by their virtual addresses.
    private final Map<String, Set<Member>> directory = new HashMap<>();

    private final Map<Long, Set<Member>> receivedBy = new HashMap<>();
    private final Map<ServiceKey, NetworkService> placeholders = new HashMap<>();
    private final Set<Long> legacy = new HashSet<>();

    /// @param gateways null unless this is the ingress network
    OnDemandNetwork(String id, Audience audience, @Nullable ReplyGateways gateways) {
        this.id = id;
        this.audience = audience;
        this.gateways = gateways;
    }

    // ---- endpoints ----

    /// @param small false for an endpoint of a large service
    void put(Endpoint endpoint, boolean small) {
        Member member = member(endpoint.owner());
        Endpoint before = endpoints.put(endpoint.key().id(), endpoint);
        if (before != null) {
            byAddress.remove(before);
            byName.remove(before);
        } else if (member.hosts.merge(endpoint.node(), 1, Integer::sum) == 1) {
            subscribe(endpoint.node(), member, member);
            member.peers.forEach(peer -> subscribe(endpoint.node(), member, peer));
        }
        byAddress.add(endpoint);
        byName.add(endpoint);
        if (!small) {
            return;
        }
        member.endpoints.put(endpoint.key().id(), endpoint);
        if (gateways != null && before == null) {
            gateways.add(endpoint.node(), member.subscribers.keySet());
            gateways.add(endpoint.node(), legacy);
        }
        boolean onlyServing =
                before != null && endpoint.equals(before.withServing(endpoint.serving()));
        for (Session session : recipients(endpoint)) {
            if (onlyServing) {
                audience.inTurn(session).serving(endpoint);
            } else {
                audience.inTurn(session).endpoint(endpoint.key(), endpoint);
            }
        }
    }

    void remove(EndpointKey key) {
        Endpoint endpoint = endpoints.remove(key.id());
        if (endpoint == null) {
            return;
        }
        byAddress.remove(endpoint);
        byName.remove(endpoint);
        Member member = member(endpoint.owner());
        if (member.endpoints.remove(key.id()) != null) {
            recipients(endpoint).forEach(each -> audience.inTurn(each).endpoint(key, null));
        }
        long node = endpoint.node();
        if (member.hosts.merge(node, -1, Integer::sum) == 0) {
            member.hosts.remove(node);
            if (!member.entryNodes.contains(node)) {
                unsubscribe(node, member, member);
            }
            member.peers.forEach(peer -> unsubscribe(node, member, peer));
            removeIfUnused(member);
        }
    }

    /// The connected nodes that receive an endpoint.
    Collection<Session> recipients(Endpoint endpoint) {
        return isBroadcast(endpoint) ? audience.on(id) : recipients(member(endpoint.owner()));
    }

    private List<Session> recipients(Member member) {
        if (legacy.isEmpty()) {
            return audience.connected(member.subscribers.keySet());
        }
        var nodes = new HashSet<>(legacy);
        nodes.addAll(member.subscribers.keySet());
        return audience.connected(nodes);
    }

    private boolean receives(long node, Member member) {
        return member.subscribers.containsKey(node) || legacy.contains(node);
    }

    private boolean isBroadcast(Endpoint endpoint) {
        return gateways == null && !legacy.isEmpty() && legacy.contains(endpoint.node());
    }

    // ---- services ----

    /// @param definition null if the service has left the network
    void define(ServiceKey key, @Nullable NetworkService definition) {
        Member member = member(key);
        var namesakes = new HashSet<Member>();
        for (String name : lookupKeys(member)) {
            Set<Member> named = Objects.requireNonNull(directory.get(name));
            named.remove(member);
            if (named.isEmpty()) {
                directory.remove(name);
            } else if (named.size() == 1) {
                namesakes.addAll(named);
            }
        }
        member.definition = definition;
        for (String name : lookupKeys(member)) {
            Set<Member> named = directory.computeIfAbsent(name, _ -> new LinkedHashSet<>());
            if (named.size() == 1) {
                namesakes.addAll(named);
            }
            named.add(member);
        }
        updatePlaceholder(member);
        namesakes.add(member);
        for (Member each : namesakes) {
            each.sharedNames =
                    lookupKeys(each).stream().filter(name -> named(name).size() > 1).toList();
            recipients(each).forEach(session -> sendDefinition(session, each));
        }
        removeIfUnused(member);
    }

    private static List<String> lookupKeys(Member member) {
        return Optional.ofNullable(member.definition).stream()
                .flatMap(each ->
                        Stream.concat(each.names().stream(), each.virtualAddresses().stream()))
                .map(name -> name.toLowerCase(Locale.ROOT))
                .distinct()
                .toList();
    }

    private Set<Member> named(String name) {
        return directory.getOrDefault(name, Set.of());
    }

    private void updatePlaceholder(Member member) {
        NetworkService now =
                member.definition == null ? null : member.definition.placeholder().orElse(null);
        NetworkService before =
                now == null ? placeholders.remove(member.key) : placeholders.put(member.key, now);
        if (!Objects.equals(before, now)) {
            audience.on(id).forEach(session -> sendDefinition(session, member));
        }
    }

    private void sendDefinition(Session session, Member member) {
        audience.inTurn(session).service(member.key, definitionFor(session.nodeNumber, member));
    }

    private @Nullable NetworkService definitionFor(long node, Member member) {
        NetworkService definition = member.definition;
        if (legacy.contains(node)) {
            return gateways == null ? definition : null;
        }
        List<ServiceId> subscribers = member.subscribers.get(node);
        if (subscribers == null) {
            return placeholders.get(member.key);
        }
        return new NetworkService(
                member.key,
                definition == null ? List.of() : definition.names(),
                definition == null ? List.of() : definition.virtualAddresses(),
                subscribers,
                member.sharedNames,
                definition == null ? "" : definition.project());
    }

    private Member member(ServiceKey key) {
        return members.computeIfAbsent(key.service(), _ -> new Member(key));
    }

    private void removeIfUnused(Member member) {
        if (member.definition != null || !member.hosts.isEmpty()) {
            return;
        }
        for (Member peer : member.peers) {
            peer.peers.remove(member);
            peer.hosts.keySet().forEach(node -> unsubscribe(node, peer, member));
        }
        member.entryNodes.forEach(node -> unsubscribe(node, member, member));
        members.remove(member.key.service());
    }

    // ---- subscriptions ----

    /// Records that a service on a node calls a name or an address.
    ///
    /// @return the nodes that run the called services; none if the node does not run the caller
    Set<Long> call(long node, ServiceId caller, String target) {
        Member source = members.get(caller);
        var hosts = new HashSet<Long>();
        if (source != null && source.hosts.containsKey(node)) {
            for (Member each : resolve(target.toLowerCase(Locale.ROOT))) {
                connect(source, each);
                hosts.addAll(each.hosts.keySet());
            }
        }
        return hosts;
    }

    private Set<Member> resolve(String target) {
        var found = new LinkedHashSet<>(named(target));
        if (target.startsWith(TASKS_PREFIX)) {
            found.addAll(named(target.substring(TASKS_PREFIX.length())));
        }
        byAddress.find(target).forEach(each -> found.add(member(each.owner())));
        byName.find(target).forEach(each -> found.add(member(each.owner())));
        return found;
    }

    /// Records that a published port of a service has a client on a node.
    ///
    /// @return the nodes that run the service
    Set<Long> enter(long node, ServiceId service) {
        Member member = members.get(service);
        if (member == null) {
            return Set.of();
        }
        member.entryNodes.add(node);
        subscribe(node, member, member);
        return member.hosts.keySet();
    }

    /// Whether a node forwards the published ports of a service without subscribing first.
    boolean isEntry(long node, ServiceId service) {
        Member member = members.get(service);
        return legacy.contains(node) || (member != null && member.entryNodes.contains(node));
    }

    /// Restores the peers that a node received from an earlier leader.
    void restore(long node, NetworkService service) {
        Member target = members.get(service.key().service());
        for (ServiceId subscriber : service.subscribers()) {
            Member source = members.get(subscriber);
            if (gateways == null
                    && target != null
                    && source != null
                    && source.hosts.containsKey(node)) {
                connect(source, target);
            }
        }
    }

    /// Copies the subscriptions of the instance that this one replaces.
    void inherit(OnDemandNetwork former) {
        former.members.forEach((service, old) -> {
            Member member = members.get(service);
            if (member != null) {
                old.entryNodes.forEach(node -> enter(node, service));
                old.peers.stream()
                        .map(peer -> members.get(peer.key.service()))
                        .filter(Objects::nonNull)
                        .forEach(peer -> connect(member, peer));
            }
        });
    }

    private void connect(Member one, Member other) {
        if (!one.equals(other) && one.peers.add(other)) {
            other.peers.add(one);
            one.hosts.keySet().forEach(node -> subscribe(node, one, other));
            other.hosts.keySet().forEach(node -> subscribe(node, other, one));
        }
    }

    private void subscribe(long node, Member source, Member target) {
        boolean received = receives(node, target);
        List<ServiceId> sources = target.subscribers.computeIfAbsent(node, _ -> new ArrayList<>(1));
        if (sources.contains(source.key.service())) {
            return;
        }
        sources.add(source.key.service());
        receivedBy.computeIfAbsent(node, _ -> new HashSet<>()).add(target);
        addGateway(node, target);
        Session session = audience.find(node);
        if (session != null && received) {
            sendDefinition(session, target);
        } else if (session != null) {
            send(session, target);
        }
    }

    private void addGateway(long node, Member target) {
        if (gateways != null) {
            for (Endpoint each : target.endpoints.values()) {
                gateways.add(each.node(), List.of(node));
            }
        }
    }

    private void unsubscribe(long node, Member source, Member target) {
        List<ServiceId> sources = Objects.requireNonNull(target.subscribers.get(node));
        sources.remove(source.key.service());
        if (sources.isEmpty()) {
            target.subscribers.remove(node);
            receivedBy.computeIfPresent(
                    node, (_, all) -> all.remove(target) && all.isEmpty() ? null : all);
        }
        Session session = audience.find(node);
        if (session == null) {
            return;
        }
        sendDefinition(session, target);
        if (!receives(node, target)) {
            for (Endpoint each : target.endpoints.values()) {
                if (!isBroadcast(each)) {
                    audience.inTurn(session).endpoint(each.key(), null);
                }
            }
        }
    }

    private void send(Session session, Member member) {
        sendDefinition(session, member);
        PendingNetworkUpdate update = audience.inTurn(session);
        member.endpoints.values().forEach(each -> update.endpoint(each.key(), each));
    }

    // ---- nodes ----

    /// Sends everything that a node needs when it connects or joins the network.
    void sendAll(Session session) {
        if (legacy.contains(session.nodeNumber)) {
            members.values().forEach(member -> send(session, member));
            return;
        }
        PendingNetworkUpdate update = audience.inTurn(session);
        placeholders.forEach(update::service);
        receivedBy
                .getOrDefault(session.nodeNumber, Set.of())
                .forEach(member -> send(session, member));
        if (gateways == null) {
            legacy.forEach(
                    node -> endpointsOn(node).forEach(each -> update.endpoint(each.key(), each)));
        }
    }

    /// Updates the other nodes. The node itself needs a full update.
    void setLegacy(long node, boolean isLegacy) {
        if (!(isLegacy ? legacy.add(node) : legacy.remove(node))) {
            return;
        }
        if (gateways != null) {
            if (isLegacy) {
                members.values().forEach(member -> addGateway(node, member));
            }
            return;
        }
        for (Endpoint each : endpointsOn(node)) {
            Member member = member(each.owner());
            for (Session session : audience.on(id)) {
                if (isLegacy) {
                    audience.inTurn(session).endpoint(each.key(), each);
                } else if (!receives(session.nodeNumber, member)) {
                    audience.inTurn(session).withdraw(each.key());
                }
            }
        }
    }

    private List<Endpoint> endpointsOn(long node) {
        return receivedBy.getOrDefault(node, Set.of()).stream()
                .filter(member -> member.hosts.containsKey(node))
                .flatMap(member -> member.endpoints.values().stream())
                .filter(each -> each.node() == node)
                .toList();
    }

    /// Ends the subscriptions of a node that was removed from the cluster.
    void removeNode(long node) {
        for (Member member : List.copyOf(receivedBy.getOrDefault(node, Set.of()))) {
            if (member.entryNodes.remove(node) && !member.hosts.containsKey(node)) {
                unsubscribe(node, member, member);
            }
        }
    }
}
