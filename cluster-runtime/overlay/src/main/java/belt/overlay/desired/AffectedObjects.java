package belt.overlay.desired;

import belt.api.NetworkMessage.Endpoint;
import belt.api.NetworkMessage.EndpointKey;
import belt.api.NetworkMessage.NetworkUpdate;
import belt.api.NetworkMessage.ServiceKey;
import belt.model.ServiceId;
import belt.overlay.table.NetworkTable;
import belt.overlay.table.NetworkTable.PortKey;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

/// The objects whose kernel entries may change with an update.
public record AffectedObjects(
        Set<String> networks,
        Set<EndpointKey> endpoints,
        Set<ServiceKey> services,
        Set<PortKey> ports,
        Set<Long> gateways) {
    public static AffectedObjects nothing() {
        return new AffectedObjects(
                new HashSet<>(),
                new HashSet<>(),
                new HashSet<>(),
                new HashSet<>(),
                new HashSet<>());
    }

    public static AffectedObjects all(NetworkTable table) {
        AffectedObjects all = nothing();
        all.add(table, table.all());
        return all;
    }

    public void addAll(AffectedObjects other) {
        networks.addAll(other.networks);
        endpoints.addAll(other.endpoints);
        services.addAll(other.services);
        ports.addAll(other.ports);
        gateways.addAll(other.gateways);
    }

    /// Adds everything that distributes connections.
    public void addBalancers(NetworkTable table) {
        table.networks().stream()
                .flatMap(each -> table.services(each.network().id()).stream())
                .forEach(each -> services.add(each.key()));
        table.ports().forEach(port -> ports.add(PortKey.of(port)));
    }

    /// All objects that own entries.
    Stream<Object> owners() {
        return Stream.of(networks, endpoints, services, ports, gateways).flatMap(Set::stream);
    }

    /// Has to be called before and after the table applies the update: an endpoint may change its service.
    public void add(NetworkTable table, NetworkUpdate update) {
        update.networks().forEach(each -> network(table, each.network().id()));
        update.removedNetworks().forEach(id -> network(table, id));
        update.endpoints().forEach(this::endpoint);
        for (EndpointKey key : update.removedEndpoints()) {
            endpoints.add(key);
            table.endpoint(key).ifPresent(this::endpoint);
        }
        update.endpoints().forEach(each -> table.endpoint(each.key()).ifPresent(this::endpoint));
        update.services().forEach(each -> services.add(each.key()));
        services.addAll(update.removedServices());
        update.ports().forEach(port -> port(table, PortKey.of(port)));
        update.removedPorts().forEach(port -> port(table, PortKey.of(port)));
        update.gateways().forEach(each -> gateways.add(each.node()));
        gateways.addAll(update.removedGateways());
        for (ServiceKey service : services) {
            table.portsOf(service.service()).forEach(port -> ports.add(PortKey.of(port)));
        }
    }

    /// All objects on a network are created and removed with it.
    private void network(NetworkTable table, String id) {
        networks.add(id);
        table.endpoints(id).forEach(this::endpoint);
        table.services(id).forEach(each -> services.add(each.key()));
        if (table.ingress().filter(each -> each.network().id().equals(id)).isPresent()) {
            table.ports().forEach(port -> ports.add(PortKey.of(port)));
            table.gateways().forEach(each -> gateways.add(each.node()));
        }
    }

    /// A service's tasks on the ingress network are open at the targets of its ports.
    private void port(NetworkTable table, PortKey key) {
        ports.add(key);
        table.port(key)
                .flatMap(port ->
                        table.ingress()
                                .map(each -> new ServiceKey(each.network().id(), port.service())))
                .ifPresent(services::add);
    }

    private void endpoint(Endpoint endpoint) {
        endpoints.add(endpoint.key());
        ServiceId service = endpoint.service();
        if (service != null) {
            services.add(new ServiceKey(endpoint.key().network(), service));
        }
    }
}
