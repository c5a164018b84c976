package belt.overlay.desired;

import belt.api.NetworkMessage.Endpoint;
import belt.api.NetworkMessage.EndpointKey;
import belt.api.NetworkMessage.Gateway;
import belt.api.NetworkMessage.NetworkDelivery;
import belt.api.NetworkMessage.NetworkService;
import belt.api.NetworkMessage.ServiceKey;
import belt.net.Cidr;
import belt.overlay.desired.KernelEntry.Kind;
import belt.overlay.host.Host;
import belt.overlay.table.NetworkTable;
import belt.overlay.table.NetworkTable.PortKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The desired kernel entries for parts of the table. Pure functions.
///
/// @param table the leader's state
/// @param host this node
/// @param ports which published ports this node holds
public record DesiredState(NetworkTable table, Host host, PortGuard ports) {
    /// The entries of all affected objects, by owner; objects removed from the table have none.
    public Map<Object, Map<KernelEntry, String>> of(AffectedObjects affectedObjects) {
        var owners = new HashMap<Object, Map<KernelEntry, String>>();
        for (String id : affectedObjects.networks()) {
            table.network(id).ifPresent(each -> network(each, of(owners, id)));
        }
        for (EndpointKey key : affectedObjects.endpoints()) {
            table.endpoint(key).ifPresent(each -> endpoint(each, of(owners, key)));
        }
        for (ServiceKey key : affectedObjects.services()) {
            table.service(key).ifPresent(each -> service(each, of(owners, key)));
        }
        table.ingress().ifPresent(ingress -> mesh(ingress, affectedObjects, owners));
        affectedObjects.owners().forEach(owner -> of(owners, owner));
        return owners;
    }

    private void mesh(
            NetworkDelivery ingress,
            AffectedObjects affectedObjects,
            Map<Object, Map<KernelEntry, String>> owners) {
        String id = ingress.network().id();
        for (Long node : affectedObjects.gateways()) {
            table.gateway(node).ifPresent(each -> gateway(id, each, of(owners, node)));
        }
        var mesh = new MeshRules(table, host, ingress);
        var inside = new IngressRules(table, host, ingress);
        if (affectedObjects.networks().contains(id)) {
            mesh.base(of(owners, id));
            inside.base(of(owners, id));
        }
        for (ServiceKey key : affectedObjects.services()) {
            if (key.network().equals(id)) {
                inside.targets(key, of(owners, key));
                new ProxyRules(table, host, ingress).add(key, of(owners, key));
            }
        }
        for (PortKey key : affectedObjects.ports()) {
            if (ports.isOurs(key)) {
                table.port(key).ifPresent(port -> mesh.port(port, of(owners, key)));
            }
        }
    }

    private static Map<KernelEntry, String> of(
            Map<Object, Map<KernelEntry, String>> owners, Object owner) {
        return owners.computeIfAbsent(owner, _ -> new HashMap<>());
    }

    /// The chains shared by all of a network's services.
    private void network(NetworkDelivery delivery, Map<KernelEntry, String> entries) {
        String place = host.place(delivery.network().id());
        PingRules.add(place, delivery.network(), entries);
        for (String family : families(delivery)) {
            String lookup = family + " daddr vmap @vips";
            entries.put(
                    new KernelEntry(place, Kind.CHAIN, family + " pre"),
                    "type nat hook prerouting priority -100;\n"
                            + (DemandRules.appliesTo(delivery)
                                    ? DemandRules.aroundLookup(delivery.network(), lookup)
                                    : lookup));
            // replies to a container's connections to itself must pass the bridge
            entries.put(
                    new KernelEntry(place, Kind.CHAIN, family + " post"),
                    "type nat hook postrouting priority 100;\n"
                            + family
                            + " saddr . "
                            + family
                            + " daddr @self masquerade");
        }
    }

    public static List<String> families(NetworkDelivery delivery) {
        boolean ipv6 =
                delivery.network().subnets().stream()
                        .anyMatch(subnet -> Cidr.parse(subnet.range()).isIpv6());
        return ipv6 ? List.of("ip", "ip6") : List.of("ip");
    }

    public static String family(String address) {
        return address.indexOf(':') >= 0 ? "ip6" : "ip";
    }

    private void endpoint(Endpoint endpoint, Map<KernelEntry, String> entries) {
        String network = endpoint.key().network();
        if (endpoint.addresses().isEmpty() || table.network(network).isEmpty()) {
            return;
        }
        String place = host.place(network);
        if (dropsUnknown(network)) {
            endpoint.addresses().forEach(address -> DemandRules.accept(place, address, entries));
        }
        if (endpoint.host().equals(host.address())) {
            for (String address : endpoint.addresses()) {
                String pair = family(address) + " self " + address + " . " + address;
                entries.put(new KernelEntry(place, Kind.ELEMENT, pair), "");
            }
            return;
        }
        String mac = MacAddress.ofEndpoint(endpoint.addresses());
        for (String address : endpoint.addresses()) {
            entries.put(new KernelEntry(place, Kind.NEIGHBOUR, address), mac);
        }
        entries.put(new KernelEntry(place, Kind.FORWARDING, mac), endpoint.host());
    }

    private boolean dropsUnknown(String network) {
        return table.network(network).filter(DemandRules::appliesTo).isPresent();
    }

    private void service(NetworkService service, Map<KernelEntry, String> entries) {
        ServiceKey key = service.key();
        if (table.network(key.network()).isEmpty()) {
            return;
        }
        String place = host.place(key.network());
        for (String vip : service.virtualAddresses()) {
            String family = family(vip);
            entries.put(new KernelEntry(place, Kind.VIRTUAL_ADDRESS, vip), "");
            List<String> backends = serving(table, key, family);
            if (!backends.isEmpty()) { // without backends the address refuses connections
                String chain = "s_" + key.service().value();
                entries.put(
                        new KernelEntry(place, Kind.CHAIN, family + " " + chain),
                        "\ndnat to " + spread(backends));
                entries.put(
                        new KernelEntry(place, Kind.ELEMENT, family + " vips " + vip),
                        "goto " + chain);
            } else if (dropsUnknown(key.network())) {
                DemandRules.accept(place, vip, entries);
            }
        }
    }

    /// The addresses of a service's endpoints that accept new connections, always in the same order.
    public static List<String> serving(NetworkTable table, ServiceKey key, String family) {
        return addresses(table.targets(key), family);
    }

    public static List<String> addresses(List<Endpoint> endpoints, String family) {
        return endpoints.stream()
                .flatMap(each -> each.addresses().stream())
                .filter(address -> family(address).equals(family))
                .sorted()
                .toList();
    }

    /// Round-robin over the targets.
    static String spread(List<String> targets) {
        return "numgen inc mod "
                + targets.size()
                + " map { "
                + IntStream.range(0, targets.size())
                        .mapToObj(i -> i + " : " + targets.get(i))
                        .collect(Collectors.joining(", "))
                + " }";
    }

    /// Frames of a client's connection have the MAC address of the node through which it came; replies return there.
    private void gateway(String ingress, Gateway gateway, Map<KernelEntry, String> entries) {
        String place = host.place(ingress);
        String mac = MacAddress.ofNode(gateway.node());
        if (gateway.host().equals(host.address())) {
            entries.put(new KernelEntry(place, Kind.MAC, "br0"), mac);
            return;
        }
        entries.put(new KernelEntry(place, Kind.FORWARDING, mac), gateway.host());
        String mark = "0x%08x".formatted(gateway.node());
        table.ingress().stream()
                .flatMap(each -> families(each).stream())
                .forEach(family ->
                        entries.put(
                                new KernelEntry(place, Kind.ELEMENT, family + " entry " + mac),
                                mark));
        entries.put(new KernelEntry(place, Kind.ELEMENT, "bridge back " + mark), mac);
    }

    /// Whether the leader assigned this address to a container of this node.
    public static Optional<Endpoint> findLocal(
            NetworkTable table, Host host, String network, String address) {
        return table.endpoints(network).stream()
                .filter(each -> each.host().equals(host.address()))
                .filter(each -> each.addresses().contains(address))
                .findFirst();
    }
}
