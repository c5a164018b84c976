package belt.model;

import java.util.List;
import java.util.Map;
import java.util.Set;

/// A network that a task is to be attached to.
///
/// @param target network id or predefined name
/// @param aliases additional DNS names on the network
/// @param driverOptions driver options
public record NetworkAttachmentConfig(
        String target, List<String> aliases, Map<String, String> driverOptions) {
    /// The targets that exist on every node, and are not networks of the cluster.
    public static final Set<String> ON_EVERY_NODE = Set.of("bridge", "host", "none");

    private static final Map<String, String> IMPLIED = Map.of("belt.implied", "true");

    public NetworkAttachmentConfig {
        aliases = List.copyOf(aliases);
        driverOptions = Map.copyOf(driverOptions);
    }

    /// The ingress network of a service of processes, which the leader adds to its spec. Clients neither send nor see it.
    public static NetworkAttachmentConfig implied(String ingress) {
        return new NetworkAttachmentConfig(ingress, List.of(), IMPLIED);
    }

    public boolean isImplied() {
        return driverOptions.equals(IMPLIED);
    }
}
