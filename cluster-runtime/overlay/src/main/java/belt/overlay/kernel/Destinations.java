package belt.overlay.kernel;

import belt.api.NetworkMessage.Endpoint;
import belt.api.NetworkMessage.NetworkDelivery;
import belt.model.Network;
import belt.model.Network.Subnet;
import belt.model.Protocol;
import belt.model.ServiceId;
import belt.overlay.desired.DesiredState;
import belt.overlay.desired.MeshEntrance;
import belt.overlay.desired.MeshRules;
import belt.overlay.desired.PortGuard;
import belt.overlay.host.Host;
import belt.overlay.table.NetworkTable;
import belt.overlay.table.NetworkTable.PortKey;
import java.util.List;

/// Where connections that begin on this node can go, by the leader's word. Services without a task that accepts
/// connections are left out, and so is everything that would need a new subscription.
///
/// @param ports the published ones that this node forwards
/// @param networks those with a task on this node, ingress too
/// @param ingress the id of the ingress network; empty if there is none
/// @param portsSkipped whether published ports were left out because the ingress network is on-demand
public record Destinations(
        List<Port> ports, List<OnNetwork> networks, String ingress, boolean portsSkipped) {
    public Destinations {
        ports = List.copyOf(ports);
        networks = List.copyOf(networks);
    }

    /// @param service its id
    /// @param keepsMarks whether its tasks see a client's source port and DSCP value, by which they recognize test requests. They must all be
    ///     on the ingress network, and not be proxies, whose connections get a DSCP value of their own
    public record Port(int published, Protocol protocol, String service, boolean keepsMarks) {}

    /// @param gateway its IPv4 address, at which the name server listens
    /// @param tasks the IPv4 addresses of this node's
    /// @param passiveTasks the addresses of other local tasks, which must not send requests because that would create subscriptions
    /// @param services none on the ingress network
    public record OnNetwork(
            String id,
            boolean ingress,
            String name,
            String gateway,
            List<String> tasks,
            List<String> passiveTasks,
            List<Service> services) {
        public OnNetwork {
            tasks = List.copyOf(tasks);
            passiveTasks = List.copyOf(passiveTasks);
            services = List.copyOf(services);
        }
    }

    /// @param virtualAddress empty if its name leads to the tasks themselves
    public record Service(String name, String virtualAddress) {}

    static Destinations of(NetworkTable table, Host host, PortGuard guard) {
        // Probes also go to the ports of other nodes, which may not have subscribed.
        boolean onDemand = table.ingress().filter(NetworkDelivery::onDemand).isPresent();
        return new Destinations(
                table.ports().stream()
                        .filter(_ -> !onDemand)
                        .filter(each ->
                                guard.isOurs(PortKey.of(each)) && hasTask(table.targets(each)))
                        .map(each ->
                                new Port(
                                        each.published(),
                                        each.protocol(),
                                        each.service().value(),
                                        !each.proxy()
                                                && table.ingress()
                                                        .filter(ingress ->
                                                                !MeshRules.covers(
                                                                        ingress, host.address()))
                                                        .isPresent()
                                                && table.targets(each).others().stream()
                                                        .allMatch(backend ->
                                                                MeshEntrance.isOnIngress(
                                                                        each, backend))))
                        .toList(),
                table.networks().stream()
                        .map(each -> on(each, table, host))
                        .filter(each -> !each.tasks().isEmpty())
                        .toList(),
                table.ingress().map(each -> each.network().id()).orElse(""),
                onDemand && !table.ports().isEmpty());
    }

    private static boolean hasTask(NetworkTable.Targets targets) {
        return !targets.endpoints().isEmpty() || !targets.others().isEmpty();
    }

    private static OnNetwork on(NetworkDelivery delivery, NetworkTable table, Host host) {
        Network network = delivery.network();
        List<Endpoint> local =
                table.endpoints(network.id()).stream()
                        .filter(each ->
                                each.serving()
                                        && each.service() != null
                                        && each.host().equals(host.address()))
                        .toList();
        ServiceId caller =
                delivery.onDemand() && !network.spec().ingress() && !local.isEmpty()
                        ? local.getFirst().service()
                        : null;
        List<Endpoint> here =
                local.stream()
                        .filter(each -> caller == null || caller.equals(each.service()))
                        .toList();
        return new OnNetwork(
                network.id(),
                network.spec().ingress(),
                network.spec().name(),
                firstIpv4(network.subnets().stream().map(Subnet::gateway).toList()),
                DesiredState.addresses(here, "ip"),
                DesiredState.addresses(
                        local.stream()
                                .filter(each -> caller != null && !caller.equals(each.service()))
                                .toList(),
                        "ip"),
                table.services(network.id()).stream()
                        .filter(each -> caller == null || each.subscribers().contains(caller))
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
