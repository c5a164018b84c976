package belt.overlay.kernel;

import belt.api.NetworkMessage.MeshPort;
import belt.api.NetworkMessage.NetworkDelivery;
import belt.api.NetworkMessage.NetworkService;
import belt.api.NetworkMessage.ServiceKey;
import belt.model.ServiceId;
import belt.overlay.desired.AffectedObjects;
import belt.overlay.desired.DesiredState;
import belt.overlay.desired.FilterText;
import belt.overlay.desired.KernelEntry;
import belt.overlay.desired.PortGuard;
import belt.overlay.host.Host;
import belt.overlay.kernel.ServiceForwarding.Endpoint;
import belt.overlay.kernel.ServiceForwarding.OnNetwork;
import belt.overlay.kernel.ServiceForwarding.Port;
import belt.overlay.kernel.ServiceForwarding.State;
import belt.overlay.kernel.ServiceForwarding.Virtual;
import belt.overlay.table.NetworkTable;
import belt.overlay.table.NetworkTable.PortKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Compares what a service needs on this node with the kernel. Reads each place once, and changes nothing.
final class ForwardingReader {
    /// The kernel as a whole.
    interface Kernel {
        /// Belt's entries in a place; none if the place is missing.
        Map<KernelEntry, String> entries(String place) throws InterruptedException;

        /// What is wrong with a place beside its entries.
        List<KernelDifference> faults(String place) throws InterruptedException;
    }

    private final NetworkTable table;
    private final Host host;
    private final PortGuard ports;
    private final Kernel kernel;
    private final Map<String, Map<KernelEntry, String>> found = new HashMap<>();

    ForwardingReader(NetworkTable table, Host host, PortGuard ports, Kernel kernel) {
        this.table = table;
        this.host = host;
        this.ports = ports;
        this.kernel = kernel;
    }

    ServiceForwarding read(ServiceId service) throws InterruptedException {
        var affected = AffectedObjects.nothing();
        var unsubscribed = new ArrayList<String>();
        var keys = new ArrayList<ServiceKey>();
        for (NetworkDelivery each : table.networks()) {
            var key = new ServiceKey(each.network().id(), service);
            if (each.onDemand()
                    && (!each.partial() || table.targets(key).isEmpty())
                    && table.service(key)
                            .filter(known -> !known.subscribers().isEmpty())
                            .isEmpty()) {
                unsubscribed.add(each.network().spec().ingress() ? "ingress" : key.network());
            } else if (table.service(key).isPresent() || !table.endpointsOf(key).isEmpty()) {
                keys.add(key);
                affected.services().add(key);
                affected.networks().add(key.network());
                table.endpointsOf(key).forEach(task -> affected.endpoints().add(task.key()));
            }
        }
        List<MeshPort> published = ports(service, keys);
        published.forEach(port -> affected.ports().add(PortKey.of(port)));
        Map<Object, Map<KernelEntry, String>> wanted =
                new DesiredState(table, host, ports).of(affected);
        var networks = new ArrayList<OnNetwork>();
        for (ServiceKey key : keys) {
            networks.add(network(key, wanted));
        }
        var all = new ArrayList<Port>();
        for (MeshPort port : published) {
            all.add(port(port, wanted.getOrDefault(PortKey.of(port), Map.of())));
        }
        return new ServiceForwarding(all, networks, unsubscribed);
    }

    /// Ports on one node alone belong to the task that published them.
    private List<MeshPort> ports(ServiceId service, List<ServiceKey> keys) {
        Stream<ServiceId> tasks =
                keys.stream()
                        .flatMap(key -> table.endpointsOf(key).stream())
                        .filter(each -> each.host().equals(host.address()))
                        .map(each -> new ServiceId(each.key().id()))
                        .distinct();
        return Stream.concat(Stream.of(service), tasks)
                .flatMap(each -> table.portsOf(each).stream())
                .toList();
    }

    private Port port(MeshPort port, Map<KernelEntry, String> wanted) throws InterruptedException {
        PortKey key = PortKey.of(port);
        var targets = new ArrayList<String>();
        NetworkTable.Targets chosen = table.targets(port, host.address());
        DesiredState.addresses(chosen.endpoints(), "ip")
                .forEach(address -> targets.add(address + ":" + port.target()));
        chosen.others().forEach(each -> targets.add(each.address() + ":" + each.port()));
        return new Port(
                port.published(),
                port.protocol(),
                port.target(),
                ports.isOurs(key) ? state(wanted) : State.TAKEN,
                targets);
    }

    private OnNetwork network(ServiceKey key, Map<Object, Map<KernelEntry, String>> wanted)
            throws InterruptedException {
        NetworkDelivery delivery = table.network(key.network()).orElseThrow();
        String place = host.place(key.network());
        boolean ingress = delivery.network().spec().ingress();
        var faults = new ArrayList<>(kernel.faults(place));
        if (ingress) {
            faults.addAll(kernel.faults(Host.NODE));
        }
        if (faults.isEmpty()
                && state(wanted.getOrDefault(key.network(), Map.of())) != State.PRESENT) {
            faults.add(
                    new KernelDifference(
                            KernelDifference.Kind.RULE,
                            "overlay network " + delivery.network().spec().name(),
                            "rules shared by its services are missing or changed"));
        }
        State ofService = state(wanted.getOrDefault(key, Map.of()));
        List<String> virtuals =
                table.service(key).map(NetworkService::virtualAddresses).orElse(List.of());
        var endpoints = new ArrayList<Endpoint>();
        for (var task : table.endpointsOf(key)) {
            if (!task.addresses().isEmpty()) {
                endpoints.add(
                        new Endpoint(
                                task.key().id(),
                                task.addresses().getFirst(),
                                task.host(),
                                task.host().equals(host.address()),
                                task.serving(),
                                state(wanted.getOrDefault(task.key(), Map.of()))));
            }
        }
        return new OnNetwork(
                key.network(),
                delivery.network().spec().name(),
                ingress,
                delivery.partial(),
                delivery.network().vni(),
                delivery.network().spec().encrypted() ? Tunnel.PORT : delivery.port(),
                faults,
                virtuals.stream()
                        .map(address ->
                                new Virtual(
                                        address,
                                        ofService,
                                        DesiredState.serving(
                                                table, key, DesiredState.family(address))))
                        .toList(),
                endpoints);
    }

    private State state(Map<KernelEntry, String> wanted) throws InterruptedException {
        State state = State.PRESENT;
        for (Map.Entry<KernelEntry, String> each : wanted.entrySet()) {
            KernelEntry entry = each.getKey();
            String value = entries(entry.place()).get(entry);
            if (value == null) {
                return State.MISSING;
            }
            if (!value.equals(FilterText.asRead(entry, each.getValue()))) {
                state = State.CHANGED;
            }
        }
        return state;
    }

    private Map<KernelEntry, String> entries(String place) throws InterruptedException {
        Map<KernelEntry, String> entries = found.get(place);
        if (entries == null) {
            entries = kernel.entries(place);
            found.put(place, entries);
        }
        return entries;
    }
}
