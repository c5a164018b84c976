package belt.operations.membership.tracking;

import belt.core.Words;
import belt.operations.Progress;
import belt.operations.machines.creation.Creation;
import belt.operations.machines.creation.Item;
import belt.operations.machines.machine.CreationOperations;
import belt.operations.workspace.cluster.ClusterContext;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Unfinished creates as operations. They stand in this folder's journal and not in the cluster, which may not exist yet.
public final class OpenCreates {
    private OpenCreates() {}

    /// The oldest first. One counts as running while its machines make progress.
    public static List<ClusterOperation> of(ClusterContext clusterContext) {
        Instant now = clusterContext.environment().clock().instant();
        return new CreationOperations(clusterContext, Progress.NONE)
                .open().stream().map(each -> of(each).at(now)).toList();
    }

    public static Optional<ClusterOperation> find(ClusterContext clusterContext, String id) {
        return of(clusterContext).stream().filter(each -> each.id().equals(id)).findFirst();
    }

    private static ClusterOperation of(Creation creation) {
        List<Instant> times = creation.items().stream().map(Item::at).sorted().toList();
        boolean stopped =
                times.isEmpty()
                        || creation.items().stream().anyMatch(item -> item.failure() != null);
        long made = creation.items().stream().filter(item -> !item.id().isEmpty()).count();
        return new ClusterOperation(
                creation.operation(),
                stopped ? ClusterOperation.State.INTERRUPTED : ClusterOperation.State.RUNNING,
                "",
                "belt resume " + creation.operation(),
                times.isEmpty() ? null : times.getFirst(),
                times.isEmpty() ? null : times.getLast(),
                made
                        + " of "
                        + Words.count(creation.request().names().size(), "machine")
                        + " made");
    }
}
