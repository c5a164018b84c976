package belt.api;

import belt.model.Location;
import belt.model.Network;
import belt.model.NodeId;
import belt.model.Protocol;
import belt.model.ServiceId;
import belt.model.TaskId;
import belt.model.TunnelPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The cluster's networks, their endpoints and names, and published ports.
public sealed interface NetworkMessage extends Message {
    /// ↓ The whole table of ingress ports; replaces the previous one. For nodes that do not support the cluster's
    /// networks: a plain forwarder serves it there.
    record IngressTable(List<IngressPort> ports) implements NetworkMessage {
        public IngressTable {
            ports = List.copyOf(ports);
        }
    }

    /// @param published port on every node
    record IngressPort(
            int published, Protocol protocol, ServiceId serviceId, List<Backend> backends) {
        public IngressPort {
            backends = List.copyOf(backends);
        }
    }

    /// @param address the task's node
    /// @param port the port on that node that leads to the task
    /// @param site that of the task's node
    record Backend(TaskId taskId, NodeId nodeId, String address, int port, String site) {
        /// On a node of the default site.
        public Backend(TaskId taskId, NodeId nodeId, String address, int port) {
            this(taskId, nodeId, address, port, "");
        }
    }

    /// ↓ What changed on the networks that this node needs: those of its tasks, and the ingress network.
    ///
    /// @param full whether this is the complete set: what is not in it was removed
    /// @param revision to be sent back in {@link NetworksApplied}
    /// @param networks new networks; they come before the first task that needs them
    /// @param removedNetworks ids of networks that the node does not need any more
    /// @param endpoints new or changed endpoints
    /// @param removedEndpoints endpoints that no longer exist
    /// @param services new or changed names and virtual addresses
    /// @param removedServices services that no longer exist
    /// @param ports new or changed published ports
    /// @param removedPorts ports that are no longer published; only the first two components count
    /// @param gateways new nodes, and nodes whose address changed: client connections may arrive through each
    /// @param removedGateways numbers of nodes that no longer exist
    /// @param servingChanges endpoints that the node has, of which nothing else has changed; only to a node that knows
    ///     lookups
    record NetworkUpdate(
            boolean full,
            long revision,
            List<NetworkDelivery> networks,
            List<String> removedNetworks,
            List<Endpoint> endpoints,
            List<EndpointKey> removedEndpoints,
            List<NetworkService> services,
            List<ServiceKey> removedServices,
            List<MeshPort> ports,
            List<MeshPort> removedPorts,
            List<Gateway> gateways,
            List<Long> removedGateways,
            List<ServingChange> servingChanges)
            implements NetworkMessage {
        public NetworkUpdate {
            networks = List.copyOf(networks);
            removedNetworks = List.copyOf(removedNetworks);
            endpoints = List.copyOf(endpoints);
            removedEndpoints = List.copyOf(removedEndpoints);
            services = List.copyOf(services);
            removedServices = List.copyOf(removedServices);
            ports = List.copyOf(ports);
            removedPorts = List.copyOf(removedPorts);
            gateways = List.copyOf(gateways);
            removedGateways = List.copyOf(removedGateways);
            servingChanges = List.copyOf(servingChanges);
        }

        /// With every changed endpoint in full.
        public NetworkUpdate(
                boolean full,
                long revision,
                List<NetworkDelivery> networks,
                List<String> removedNetworks,
                List<Endpoint> endpoints,
                List<EndpointKey> removedEndpoints,
                List<NetworkService> services,
                List<ServiceKey> removedServices,
                List<MeshPort> ports,
                List<MeshPort> removedPorts,
                List<Gateway> gateways,
                List<Long> removedGateways) {
            this(
                    full,
                    revision,
                    networks,
                    removedNetworks,
                    endpoints,
                    removedEndpoints,
                    services,
                    removedServices,
                    ports,
                    removedPorts,
                    gateways,
                    removedGateways,
                    List.of());
        }

        /// The same update with its {@link #servingChanges} among the {@link #endpoints}; withdrawals are left out.
        ///
        /// @param known what the node has before it
        public NetworkUpdate inFull(Function<EndpointKey, Optional<Endpoint>> known) {
            if (servingChanges.isEmpty()) {
                return this;
            }
            var all = new ArrayList<>(endpoints);
            for (ServingChange change : servingChanges) {
                if (change.to() != ServingChange.To.WITHDRAWN) {
                    boolean serving = change.to() == ServingChange.To.SERVING;
                    change.keys()
                            .forEach(key ->
                                    known.apply(key)
                                            .ifPresent(each -> all.add(each.withServing(serving))));
                }
            }
            return new NetworkUpdate(
                    full,
                    revision,
                    networks,
                    removedNetworks,
                    all,
                    removedEndpoints,
                    services,
                    removedServices,
                    ports,
                    removedPorts,
                    gateways,
                    removedGateways);
        }

        public static NetworkUpdate nothing(long revision) {
            return new NetworkUpdate(
                    false, revision, List.of(), List.of(), List.of(), List.of(), List.of(),
                    List.of(), List.of(), List.of(), List.of(), List.of());
        }

        /// With more changes of endpoints and gateways.
        public NetworkUpdate plus(
                List<Endpoint> moreEndpoints,
                List<EndpointKey> goneEndpoints,
                List<Gateway> moreGateways,
                List<Long> goneGateways) {
            return new NetworkUpdate(
                    full,
                    revision,
                    networks,
                    removedNetworks,
                    both(endpoints, moreEndpoints),
                    both(removedEndpoints, goneEndpoints),
                    services,
                    removedServices,
                    ports,
                    removedPorts,
                    both(gateways, moreGateways),
                    both(removedGateways, goneGateways),
                    servingChanges);
        }

        /// With more changes of services.
        public NetworkUpdate plusServices(List<NetworkService> more, List<ServiceKey> gone) {
            return new NetworkUpdate(
                    full,
                    revision,
                    networks,
                    removedNetworks,
                    endpoints,
                    removedEndpoints,
                    both(services, more),
                    both(removedServices, gone),
                    ports,
                    removedPorts,
                    gateways,
                    removedGateways,
                    servingChanges);
        }

        private static <T> List<T> both(List<T> first, List<T> second) {
            var all = new ArrayList<>(first);
            all.addAll(second);
            return all;
        }

        public NetworkUpdate withNetworks(List<NetworkDelivery> other) {
            return new NetworkUpdate(
                    full,
                    revision,
                    other,
                    removedNetworks,
                    endpoints,
                    removedEndpoints,
                    services,
                    removedServices,
                    ports,
                    removedPorts,
                    gateways,
                    removedGateways,
                    servingChanges);
        }

        public NetworkUpdate withPorts(List<MeshPort> other) {
            return new NetworkUpdate(
                    full,
                    revision,
                    networks,
                    removedNetworks,
                    endpoints,
                    removedEndpoints,
                    services,
                    removedServices,
                    other,
                    removedPorts,
                    gateways,
                    removedGateways,
                    servingChanges);
        }
    }

    /// Endpoints that begin or cease to take new connections.
    record ServingChange(String network, To to, List<String> ids) {
        public enum To {
            SERVING,
            RESTING,
            /// They still exist, but the node hears no more of them.
            WITHDRAWN
        }

        public ServingChange {
            ids = List.copyOf(ids);
        }

        public List<EndpointKey> keys() {
            return ids.stream().map(id -> new EndpointKey(network, id)).toList();
        }
    }

    /// @param port the UDP port of the cluster's VXLAN traffic
    /// @param mtu the size of the largest packet that passes between any two nodes
    /// @param tunneled whether some nodes of the cluster need a tunnel between them
    /// @param partial whether nodes are told of only some tasks of its large services, and ask for others
    /// @param onDemand whether the node receives only the services that it has subscribed to
    record NetworkDelivery(
            Network network,
            int port,
            int mtu,
            boolean tunneled,
            boolean partial,
            boolean onDemand) {
        public NetworkDelivery(
                Network network, int port, int mtu, boolean tunneled, boolean partial) {
            this(network, port, mtu, tunneled, partial, false);
        }

        public NetworkDelivery(Network network, int port, int mtu, boolean tunneled) {
            this(network, port, mtu, tunneled, false);
        }

        /// In a cluster of one site whose links are not known.
        public NetworkDelivery(Network network, int port) {
            this(network, port, 0, false);
        }
    }

    /// How a node is reached through a tunnel.
    ///
    /// @param key its public WireGuard key; empty = no traffic that needs a tunnel reaches it
    /// @param exposed see {@link TunnelPolicy}
    /// @param stage see {@link TunnelPolicy}
    record SitePeer(Location location, String key, boolean exposed, TunnelPolicy.Stage stage) {
        /// A node that has tunnels only to other sites.
        public SitePeer(Location location, String key) {
            this(location, key, false, TunnelPolicy.Stage.PLAIN);
        }

        public TunnelPolicy policy() {
            return new TunnelPolicy(location.site(), exposed, stage);
        }
    }

    record EndpointKey(String network, String id) {}

    /// A task or container with addresses on a network.
    ///
    /// @param key its network and its task's or attachment's id
    /// @param node the number of its node
    /// @param host the address of its node
    /// @param addresses without prefix lengths
    /// @param service null for a standalone container
    /// @param names names that resolve to this endpoint alone
    /// @param serving whether new connections may go there
    /// @param tunnelKey the public WireGuard key of its node if the network is encrypted; empty = no traffic to it
    /// @param peer its node for tunnels; null while the cluster has one site and no exposed node
    record Endpoint(
            EndpointKey key,
            long node,
            String host,
            List<String> addresses,
            @Nullable ServiceId service,
            List<String> names,
            boolean serving,
            String tunnelKey,
            @Nullable SitePeer peer) {
        public Endpoint {
            addresses = List.copyOf(addresses);
            names = List.copyOf(names);
        }

        /// An endpoint on a network that is not encrypted.
        public Endpoint(
                EndpointKey key,
                long node,
                String host,
                List<String> addresses,
                @Nullable ServiceId service,
                List<String> names,
                boolean serving) {
            this(key, node, host, addresses, service, names, serving, "", null);
        }

        /// The unit of subscription: the endpoint's service. A standalone container counts as a service of its own.
        public ServiceKey owner() {
            return new ServiceKey(
                    key.network(), service != null ? service : new ServiceId(key.id()));
        }

        /// The same, but without new connections.
        public Endpoint resting() {
            return withServing(false);
        }

        public Endpoint withServing(boolean other) {
            return other == serving
                    ? this
                    : new Endpoint(
                            key, node, host, addresses, service, names, other, tunnelKey, peer);
        }

        public Endpoint withTunnelKey(String other) {
            return new Endpoint(key, node, host, addresses, service, names, serving, other, peer);
        }

        public Endpoint withPeer(@Nullable SitePeer other) {
            return new Endpoint(
                    key, node, host, addresses, service, names, serving, tunnelKey, other);
        }
    }

    record ServiceKey(String network, ServiceId service) {}

    /// A service's names on a network.
    ///
    /// @param names its own and its aliases
    /// @param virtualAddresses what they resolve to, without prefix lengths; empty = the endpoints themselves
    /// @param subscribers on an on-demand network, the services of the receiving node that communicate with this one
    /// @param sharedNames on an on-demand network, the names that other services also have, in lower case
    /// @param project the Compose project whose containers prefer it to namesakes; empty for other services
    record NetworkService(
            ServiceKey key,
            List<String> names,
            List<String> virtualAddresses,
            List<ServiceId> subscribers,
            List<String> sharedNames,
            String project) {
        public NetworkService {
            names = List.copyOf(names);
            virtualAddresses = List.copyOf(virtualAddresses);
            subscribers = List.copyOf(subscribers);
            sharedNames = List.copyOf(sharedNames);
        }

        public NetworkService(ServiceKey key, List<String> names, List<String> virtualAddresses) {
            this(key, names, virtualAddresses, List.of(), List.of(), "");
        }

        /// What a node without a subscription receives: the names with a dot, which it would otherwise treat as external names.
        public Optional<NetworkService> placeholder() {
            List<String> dotted = names.stream().filter(name -> name.contains(".")).toList();
            return dotted.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new NetworkService(key, dotted, List.of()));
        }
    }

    /// A port that is published on every node.
    ///
    /// @param target the port at the service's endpoints on the ingress network
    /// @param hidesClient whether tasks see the node's address in place of the client's
    /// @param others tasks that are not on the ingress network: processes on the network of their node, and tasks of
    ///     outdated nodes
    /// @param onDemand whether the node must subscribe to the service when a client first connects to the port
    /// @param proxy whether it belongs to the reverse proxy
    record MeshPort(
            int published,
            Protocol protocol,
            ServiceId service,
            int target,
            boolean hidesClient,
            List<Backend> others,
            boolean onDemand,
            boolean proxy) {
        public MeshPort {
            others = List.copyOf(others);
        }

        public MeshPort(
                int published,
                Protocol protocol,
                ServiceId service,
                int target,
                boolean hidesClient,
                List<Backend> others) {
            this(published, protocol, service, target, hidesClient, others, false, false);
        }

        public MeshPort asOnDemand() {
            return new MeshPort(
                    published, protocol, service, target, hidesClient, others, true, proxy);
        }

        /// Without the {@link #others} of other sites.
        public MeshPort within(String site) {
            List<Backend> near = others.stream().filter(each -> each.site().equals(site)).toList();
            return new MeshPort(
                    published, protocol, service, target, hidesClient, near, onDemand, proxy);
        }
    }

    /// @param node its number
    /// @param peer the node for tunnels; null while the cluster has one site and no exposed node
    /// @param allowsMetadata whether its containers may use the cloud's metadata service
    record Gateway(long node, String host, @Nullable SitePeer peer, boolean allowsMetadata) {
        public Gateway(long node, String host, @Nullable SitePeer peer) {
            this(node, host, peer, false);
        }

        /// In a cluster of one site.
        public Gateway(long node, String host) {
            this(node, host, null);
        }

        /// See {@link TunnelPolicy}.
        public boolean isExposed() {
            return peer != null && peer.exposed();
        }

        /// Whether the node has yet to hear from all others through its tunnel.
        public boolean isOnTrial() {
            return peer != null && peer.stage() == TunnelPolicy.Stage.TRIAL;
        }
    }

    /// ↑ The node has applied all network updates up to this revision.
    record NetworksApplied(long revision) implements NetworkMessage {}

    /// ↑ Asks for the endpoints that have these addresses on a partial network. They arrive in a {@link NetworkUpdate}.
    record FindAddresses(String network, List<String> addresses) implements NetworkMessage {
        public FindAddresses {
            addresses = List.copyOf(addresses);
        }
    }

    /// ↑ Which tasks of a partial network's large services have this name?
    record FindName(long number, String network, String name) implements NetworkMessage {}

    /// ↓ The answer to {@link FindName}.
    record FoundName(long number, List<String> addresses) implements NetworkMessage {
        public FoundName {
            addresses = List.copyOf(addresses);
        }
    }

    /// ↑ A service on this node calls a name or address on an on-demand network. On the ingress network, a client has connected to a
    /// published port of the service, and the target is empty.
    record Subscribe(long number, ServiceKey service, String target) implements NetworkMessage {}

    /// ↓ The nodes at both ends have applied the result of {@link Subscribe}, or the leader has stopped waiting for them.
    record Subscribed(long number) implements NetworkMessage {}

    /// A node's subscriptions, from which a new leader rebuilds its state.
    ///
    /// @param services with their keys and subscribers only
    /// @param published the services whose published ports have had clients on the node
    /// @param gateways the nodes that forward clients to the node's tasks
    record Subscriptions(
            List<NetworkService> services, List<ServiceId> published, List<Long> gateways) {
        public static final Subscriptions NONE = new Subscriptions(List.of(), List.of(), List.of());

        public Subscriptions {
            services = List.copyOf(services);
            published = List.copyOf(published);
            gateways = List.copyOf(gateways);
        }
    }
}
