package belt.operations.workspace.cluster;

import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The own servers that the operator reaches at an address which is on none of their interfaces: a router translates it, or
/// forwards only their SSH port. Provisioning finds that out.
///
/// @param cluster keeps a line for each: the machine's id, and its cluster address
public record TranslatedServers(ClusterState cluster) {
    /// Its name in the cluster's folder.
    public static final String FILE = "translated-servers";

    /// The cluster address of such a server; empty for every other machine.
    public Optional<String> find(Machine machine) {
        if (!Nodes.isExternal(machine)) {
            return Optional.empty();
        }
        String key = machine.id() + " ";
        return lines().filter(line -> line.startsWith(key))
                .map(line -> line.substring(key.length()))
                .findFirst();
    }

    /// Records what provisioning found. Not for several threads at a time.
    ///
    /// @param address the cluster address; empty if the server has the operator's address itself
    public void record(Machine machine, Optional<String> address) {
        if (Nodes.isExternal(machine) && !find(machine).equals(address)) {
            String key = machine.id() + " ";
            cluster.write(
                    FILE,
                    Stream.concat(
                                    lines().filter(line -> !line.startsWith(key)),
                                    address.map(key::concat).stream())
                            .map(line -> line + "\n")
                            .collect(Collectors.joining()));
        }
    }

    private Stream<String> lines() {
        return cluster.read(FILE).orElse("").lines();
    }
}
