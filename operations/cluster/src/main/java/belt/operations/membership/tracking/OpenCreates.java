package belt.operations.membership.tracking;

import belt.core.Words;
import belt.model.state.OperationRecord;
import belt.operations.machines.creation.ClusterLedger;
import belt.operations.machines.creation.Creation;
import belt.operations.machines.creation.Item;
import belt.operations.workspace.state.ClusterState;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/// Unfinished creates as operations. They stand in this folder's journal and not in the cluster, which may not exist yet.
public final class OpenCreates {
    private final ClusterState cluster;
    private final InstantSource clock;

    public OpenCreates(ClusterState cluster, InstantSource clock) {
        this.cluster = cluster;
        this.clock = clock;
    }

    /// The oldest first. One counts as running while its machines make progress.
    public List<ClusterOperation> list() {
        Instant now = clock.instant();
        return Creation.unfinished(ClusterLedger.of(cluster, clock), clock).stream()
                .map(each -> of(each).at(now))
                .toList();
    }

    public Optional<ClusterOperation> find(String id) {
        return list().stream().filter(each -> each.id().equals(id)).findFirst();
    }

    private static ClusterOperation of(Creation creation) {
        List<Instant> times = creation.items().stream().map(Item::at).sorted().toList();
        boolean stopped =
                times.isEmpty()
                        || creation.items().stream().anyMatch(item -> item.failure() != null);
        long made = creation.items().stream().filter(item -> !item.id().isEmpty()).count();
        return new ClusterOperation(
                creation.operation(),
                stopped ? OperationRecord.State.INTERRUPTED : OperationRecord.State.RUNNING,
                "",
                "belt resume " + creation.operation(),
                times.isEmpty() ? null : times.getFirst(),
                times.isEmpty() ? null : times.getLast(),
                made
                        + " of "
                        + Words.count(creation.request().names().size(), "machine")
                        + " created");
    }
}
