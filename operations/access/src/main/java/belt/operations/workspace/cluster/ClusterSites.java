package belt.operations.workspace.cluster;

import belt.operations.workspace.state.ClusterState;
import belt.provider.IpAddress;
import belt.provider.Machine;
import belt.provider.MachineNetwork;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The sites of a cluster's machines, from its folder alone.
///
/// A cluster with machines but without the {@link #MARK} is flat: its nodes know each other by the operator's addresses, so
/// the sites and private addresses that providers report do not count, not for later machines either. What the operator
/// says of an own server always counts.
public final class ClusterSites {
    /// The file whose presence says that a cluster is not flat.
    public static final String MARK = "sites";

    private final ClusterState cluster;
    private final boolean flat;

    private ClusterSites(ClusterState cluster, boolean flat) {
        this.cluster = cluster;
        this.flat = flat;
    }

    public static ClusterSites of(ClusterState cluster) {
        return new ClusterSites(
                cluster, cluster.read(MARK).isEmpty() && !cluster.inventory().isEmpty());
    }

    /// Called before machines are added: a cluster without any has no addresses to keep.
    public static void begin(ClusterState cluster) {
        if (!of(cluster).flat) {
            mark(cluster);
        }
    }

    /// Records that a cluster is not flat.
    public static void mark(ClusterState cluster) {
        if (cluster.read(MARK).isEmpty()) {
            cluster.write(
                    MARK,
                    "The nodes of this cluster use the sites and private addresses that their providers report.\n");
        }
    }

    /// Records what the labels of machines say, for a folder that is made anew from a provider's listing.
    public static void adopt(ClusterState cluster, Collection<Machine> machines) {
        if (machines.stream().anyMatch(each -> each.labels().containsKey(MachineLabels.SITES))) {
            mark(cluster);
        }
    }

    /// The labels of new machines, with the one that {@link #adopt} reads.
    public Map<String, String> marked(Map<String, String> labels) {
        var all = new LinkedHashMap<>(labels);
        if (!flat) {
            all.put(MachineLabels.SITES, "true");
        }
        return all;
    }

    public boolean flat() {
        return flat;
    }

    /// Whether the sites that a provider reports count in this cluster.
    public boolean heeds(String provider) {
        return !flat || Nodes.isExternal(provider);
    }

    /// A machine's site and addresses in this cluster.
    public MachineNetwork network(Machine machine) {
        return heeds(machine.provider()) ? machine.network() : MachineNetwork.UNKNOWN;
    }

    /// The names of the sites that have nodes.
    public Set<String> names() {
        var names = new TreeSet<String>();
        Nodes.all(cluster).forEach(machine -> names.add(network(machine).site()));
        return names;
    }

    /// Whether the nodes are in more than one site.
    public boolean several() {
        return names().size() > 1;
    }

    /// The numeric address at which other sites reach a machine; empty if it has none.
    public Optional<String> publicAddress(Machine machine) {
        MachineNetwork network = network(machine);
        if (!network.publicAddress().isEmpty()) {
            return IpAddress.resolve(network.publicAddress()).stream().findFirst();
        }
        return Stream.concat(Stream.of(network.clusterAddress()), ownAddresses(machine).stream())
                .filter(IpAddress::isPublic)
                .findFirst();
    }

    /// The numeric address at which its site reaches a machine; empty if only the machine knows.
    public Optional<String> clusterAddress(Machine machine) {
        String told = network(machine).clusterAddress();
        if (IpAddress.find(told).isPresent()) {
            return Optional.of(told);
        }
        return new TranslatedServers(cluster)
                .find(machine)
                .or(() ->
                        told.isEmpty()
                                ? ownAddresses(machine).stream().findFirst()
                                : Optional.empty());
    }

    /// Whether a machine's site reaches it at a public address, so that the site's nodes need WireGuard.
    public boolean isExposed(Machine machine) {
        return clusterAddress(machine).filter(IpAddress::isPublic).isPresent();
    }

    /// The operator's address of a machine, unless it is a router's.
    private List<String> ownAddresses(Machine machine) {
        return machine.addresses().isEmpty()
                        || new TranslatedServers(cluster).find(machine).isPresent()
                ? List.of()
                : IpAddress.resolve(machine.addresses().getFirst());
    }
}
