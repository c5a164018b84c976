package belt.operations.up;

import belt.model.Availability;
import belt.model.NodeSettings;
import belt.model.ServiceSpec;
import belt.operations.applications.stack.merge.SpecHash;
import belt.provider.Machine;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The current state: machines, nodes and services of one cluster.
///
/// @param machines by name
/// @param made names of machines that `up` made; it may remove no others
/// @param provisioned names of machines whose beltd answers
/// @param withoutHello names of those whose engine lacks the image `hello` though the file needs it
/// @param nodes the cluster's nodes by host name; empty where there is no cluster yet
/// @param services the cluster's services by name
public record CurrentState(
        Map<String, Machine> machines,
        Set<String> made,
        List<String> provisioned,
        List<String> withoutHello,
        Map<String, PresentNode> nodes,
        Map<String, PresentService> services) {
    /// No machines, nodes or services.
    public static final CurrentState NOTHING =
            new CurrentState(Map.of(), Set.of(), List.of(), List.of(), Map.of(), Map.of());

    public CurrentState {
        machines = Map.copyOf(machines);
        made = Set.copyOf(made);
        provisioned = List.copyOf(provisioned);
        withoutHello = List.copyOf(withoutHello);
        nodes = Map.copyOf(nodes);
        services = Map.copyOf(services);
    }

    /// @param id node id
    /// @param manager whether it is meant to be a manager
    /// @param ready whether it answers
    /// @param availability `active`, `pause` or `drain`
    /// @param settings all node labels, with what `up` keeps there
    /// @param inDrain whether an unfinished drain decides its availability
    public record PresentNode(
            String id,
            boolean manager,
            boolean ready,
            Availability availability,
            NodeSettings settings,
            boolean inDrain) {
        public Map<String, String> labels() {
            return settings.toMap();
        }
    }

    /// @param id service id
    /// @param live what it is
    /// @param running how many of its tasks run
    /// @param desired how many shall
    public record PresentService(String id, ServiceSpec live, long running, long desired) {
        /// Whether an `up` made it.
        boolean ours() {
            return live.labels().containsKey(SpecHash.LABEL);
        }
    }
}
