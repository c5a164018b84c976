package belt.overlay.kernel;

import belt.api.NetworkMessage.Endpoint;
import belt.model.Network;
import belt.model.Network.Subnet;
import belt.model.Protocol;
import belt.overlay.desired.DesiredState;
import belt.overlay.desired.PortGuard;
import belt.overlay.host.Host;
import belt.overlay.table.NetworkTable;
import belt.overlay.table.NetworkTable.PortKey;
import java.util.List;

/// Where connections that begin on this node can go, by the leader's word. Services without a task that accepts
/// connections are left out.
///
/// @param ports the published ones that this node forwards
/// @param networks those with a task on this node, ingress too
public record Destinations(List<Port> ports, List<OnNetwork> networks) {
    public Destinations {
        ports = List.copyOf(ports);
        networks = List.copyOf(networks);
    }

    /// @param service its id
    public record Port(int published, Protocol protocol, String service) {}

    /// @param gateway its IPv4 address, at which the name server listens
    /// @param tasks the IPv4 addresses of this node's
    /// @param services none on the ingress network
    public record OnNetwork(
            String name, String gateway, List<String> tasks, List<Service> services) {
        public OnNetwork {
            tasks = List.copyOf(tasks);
            services = List.copyOf(services);
        }
    }

    /// @param virtualAddress empty if its name leads to the tasks themselves
    public record Service(String name, String virtualAddress) {}

    static Destinations of(NetworkTable table, Host host, PortGuard guard) {
        return new Destinations(
                table.ports().stream()
                        .filter(each ->
                                guard.isOurs(PortKey.of(each)) && hasTask(table.targets(each)))
                        .map(each ->
                                new Port(each.published(), each.protocol(), each.service().value()))
                        .toList(),
                table.networks().stream()
                        .map(each -> on(each.network(), table, host))
                        .filter(each -> !each.tasks().isEmpty())
                        .toList());
    }

    private static boolean hasTask(NetworkTable.Targets targets) {
        return !targets.endpoints().isEmpty() || !targets.others().isEmpty();
    }

    private static OnNetwork on(Network network, NetworkTable table, Host host) {
        List<Endpoint> here =
                table.endpoints(network.id()).stream()
                        .filter(each ->
                                each.serving()
                                        && each.service() != null
                                        && each.host().equals(host.address()))
                        .toList();
        return new OnNetwork(
                network.spec().name(),
                firstIpv4(network.subnets().stream().map(Subnet::gateway).toList()),
                DesiredState.addresses(here, "ip"),
                table.services(network.id()).stream()
                        .filter(each ->
                                !network.spec().ingress()
                                        && !each.names().isEmpty()
                                        && !table.targets(each.key()).isEmpty())
                        .map(each ->
                                new Service(
                                        each.names().getFirst(),
                                        firstIpv4(each.virtualAddresses())))
                        .toList());
    }

    private static String firstIpv4(List<String> addresses) {
        return addresses.stream()
                .filter(each -> DesiredState.family(each).equals("ip"))
                .findFirst()
                .orElse("");
    }
}
