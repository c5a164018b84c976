package belt.control.volume;

import belt.model.ClusterRestore;
import belt.model.DiskOrder;
import belt.model.NodeId;
import belt.model.StoredResource;
import belt.model.backup.VolumeHandover;
import belt.store.Action;
import belt.store.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Carries the {@link DiskOrder}s of handovers in the replies to volume reports, and their results in the next report.
public final class VolumeOrders {
    private VolumeOrders() {}

    /// Whether an operator's handover is part of the backup from which the cluster was restored. Its data may have changed long since.
    public static boolean isFromBackup(View view, VolumeHandover handover) {
        return !handover.isRecovery() && !handover.origin().incarnation().equals(incarnation(view));
    }

    /// Empty if the cluster was never restored.
    public static String incarnation(View view) {
        return view.restore().map(ClusterRestore::incarnation).orElse("");
    }

    /// The nodes that have to report after a resource was written.
    public static Set<NodeId> awaitedBy(StoredResource resource) {
        return resource.kind().equals(VolumeHandover.KIND.name())
                ? VolumeHandover.KIND.decode(resource).openOrders().stream()
                        .map(DiskOrder::node)
                        .collect(Collectors.toSet())
                : Set.of();
    }

    static List<DiskOrder> open(View view, NodeId node) {
        return view.resources(VolumeHandover.KIND).stream()
                .map(VolumeHandover.KIND::decode)
                .filter(handover -> !isFromBackup(view, handover))
                .flatMap(handover -> handover.openOrders().stream())
                .filter(order -> order.node().equals(node))
                .toList();
    }

    /// A node can only answer its own orders.
    static List<Action> storing(View view, NodeId node, List<DiskOrder.Result> results) {
        if (results.isEmpty()) {
            return List.of();
        }
        Set<String> asked =
                open(view, node).stream().map(DiskOrder::id).collect(Collectors.toSet());
        List<DiskOrder.Result> own =
                results.stream().filter(result -> asked.contains(result.order())).toList();
        var actions = new ArrayList<Action>();
        for (StoredResource stored : view.resources(VolumeHandover.KIND)) {
            VolumeHandover before = VolumeHandover.KIND.decode(stored);
            VolumeHandover after = before.withResults(own);
            if (!after.equals(before)) {
                actions.add(
                        new Action.PutResource(
                                VolumeHandover.KIND.encode(stored.name(), after),
                                stored.meta().version()));
            }
        }
        return actions;
    }
}
