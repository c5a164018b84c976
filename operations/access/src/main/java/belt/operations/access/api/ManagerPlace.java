package belt.operations.access.api;

import belt.client.NodeSummary;
import belt.core.ClusterPorts;
import belt.operations.workspace.cluster.ClusterSites;
import belt.operations.workspace.state.ClusterState;
import belt.provider.IpAddress;
import belt.provider.Machine;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Where nodes reach a manager.
///
/// @param name its node's name
/// @param site the name of its site
/// @param clusterAddress for nodes of its site
/// @param publicAddress for nodes of other sites; empty if it has none
public record ManagerPlace(
        String name, String site, String clusterAddress, Optional<String> publicAddress) {
    /// The port for joins and sessions.
    public static final int PORT = ClusterPorts.CLUSTER;

    /// The managers among a cluster's nodes. Of a machine on record the public address is taken from there: after a start the
    /// cluster may still have its former one.
    public static List<ManagerPlace> of(ClusterState cluster, List<NodeSummary> nodes) {
        ClusterSites sites = ClusterSites.of(cluster);
        MachineNodes mapping = MachineNodes.of(cluster, nodes);
        return nodes.stream()
                .filter(NodeSummary::manager)
                .map(node -> {
                    Optional<Machine> machine = mapping.findMachine(node);
                    return new ManagerPlace(
                            node.hostname(),
                            siteOf(node, machine.map(each -> sites.network(each).site())),
                            node.address(),
                            machine.flatMap(sites::publicAddress).or(() -> reported(node)));
                })
                .toList();
    }

    private static String siteOf(NodeSummary node, Optional<String> recorded) {
        return node.site().isEmpty() ? recorded.orElse("") : node.site();
    }

    private static Optional<String> reported(NodeSummary node) {
        return node.publicAddress().isEmpty()
                ? Optional.of(node.address()).filter(IpAddress::isPublic)
                : Optional.of(node.publicAddress());
    }

    /// Its address for a node of a site; empty if it has none for that one.
    public Optional<String> from(String other) {
        return site.equals(other) ? Optional.of(clusterAddress) : publicAddress;
    }

    /// The same as `host:port`, for a site that reaches it.
    public String socketFrom(String other) {
        return IpAddress.withPort(from(other).orElseThrow(), PORT);
    }

    /// Those that a node of a site reaches, the ones of its own site first.
    public static List<ManagerPlace> reachedFrom(String site, Collection<ManagerPlace> managers) {
        return managers.stream()
                .filter(each -> each.from(site).isPresent())
                .sorted(Comparator.comparing(each -> !each.site().equals(site)))
                .toList();
    }

    /// The same as `host:port`.
    public static List<String> addressesFrom(String site, Collection<ManagerPlace> managers) {
        return reachedFrom(site, managers).stream().map(each -> each.socketFrom(site)).toList();
    }
}
