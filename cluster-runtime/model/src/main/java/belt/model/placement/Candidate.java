package belt.model.placement;

import belt.model.Node;
import belt.model.Role;
import belt.model.ServiceSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A node as the placement rules see it: a member of the cluster, or a machine that will join.
///
/// @param id empty if it has yet to join; null if it may be any node
/// @param address for a machine that has yet to join, an address in its subnet, or empty
/// @param available whether it accepts new tasks
public record Candidate(
        @Nullable String id,
        String hostname,
        String address,
        Role role,
        Map<String, String> labels,
        boolean available,
        HostFacts host) {
    public static Candidate of(Node node) {
        return new Candidate(
                node.id().value(),
                node.description().hostname(),
                node.status().address(),
                node.role(),
                node.spec().labels(),
                node.usable(),
                HostFacts.of(node.description()));
    }

    public boolean mayMeet(String constraint) {
        return Constraints.allMatch(Constraints.parseStored(List.of(constraint)), this);
    }

    /// The first constraint of a spec that it does not meet, as written.
    public Optional<String> findUnmet(ServiceSpec spec) {
        return spec.constraints().stream().filter(each -> !mayMeet(each)).findFirst();
    }

    public Candidate withAvailable(boolean other) {
        return new Candidate(id, hostname, address, role, labels, other, host);
    }
}
