package belt.operations.membership.join;

import belt.operations.Progress;
import belt.operations.machines.creation.Creation;
import belt.operations.machines.creation.Finish;
import belt.operations.machines.creation.FirstBoot;
import belt.operations.machines.machine.BareFinish;
import belt.operations.machines.node.ProvisionFinish;
import belt.operations.workspace.cluster.ClusterContext;
import java.util.Map;
import java.util.Optional;

/// Chooses how creations end.
///
/// @param clusterContext the cluster
/// @param progress shows it
public record Finishes(ClusterContext clusterContext, Progress progress) {
    /// For a new creation.
    public Finish of(boolean bare) {
        return bare ? new BareFinish() : new ProvisionFinish(clusterContext, progress);
    }

    /// The first-boot user data for a creation's machines.
    public FirstBoot firstBoot(Creation creation) {
        return JoinFinish.of(creation.beginning(), clusterContext, progress)
                .map(JoinFinish::firstBoot)
                .orElse(FirstBoot.asWritten());
    }

    /// For an interrupted creation: as its first line says.
    public Finish of(Creation creation) {
        Map<String, String> beginning = creation.beginning();
        Optional<JoinFinish> join = JoinFinish.of(beginning, clusterContext, progress);
        if (join.isPresent()) {
            return join.get();
        }
        return switch (beginning.getOrDefault(Finish.KEY, "")) {
            case BareFinish.WORD -> new BareFinish();
            case ProvisionFinish.WORD -> new ProvisionFinish(clusterContext, progress);
            // older versions wrote no finish
            default -> of(!beginning.getOrDefault("command", "").equals("create"));
        };
    }
}
