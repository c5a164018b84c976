package belt.control.volume;

import belt.model.ClusterRestore;
import belt.model.DiskOrder;
import belt.model.NodeId;
import belt.model.ResourceType;
import belt.model.StoredResource;
import belt.model.backup.VolumeHandover;
import belt.model.deploy.PendingSnapshot;
import belt.store.Action;
import belt.store.View;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Carries the {@link DiskOrder}s of handovers and snapshots in the replies to volume reports, and their results in the next report.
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
        List<DiskOrder> orders = List.of();
        if (resource.kind().equals(VolumeHandover.KIND.name())) {
            orders = VolumeHandover.KIND.decode(resource).openOrders();
        } else if (resource.kind().equals(PendingSnapshot.KIND.name())) {
            orders = PendingSnapshot.KIND.decode(resource).openOrders();
        }
        return orders.stream().map(DiskOrder::node).collect(Collectors.toSet());
    }

    static List<DiskOrder> open(View view, NodeId node) {
        return Stream.concat(
                        view.resources(VolumeHandover.KIND).stream()
                                .map(VolumeHandover.KIND::decode)
                                .filter(handover -> !isFromBackup(view, handover))
                                .flatMap(handover -> handover.openOrders().stream()),
                        pendingSnapshots(view).flatMap(pending -> pending.openOrders().stream()))
                .filter(order -> order.node().equals(node))
                .toList();
    }

    /// Without those from the backup of a restored cluster.
    static Stream<PendingSnapshot> pendingSnapshots(View view) {
        return view.resources(PendingSnapshot.KIND).stream()
                .map(PendingSnapshot.KIND::decode)
                .filter(pending -> pending.incarnation().equals(incarnation(view)));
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
        return Stream.concat(
                        changing(view, VolumeHandover.KIND, each -> each.withResults(own)),
                        changing(view, PendingSnapshot.KIND, each -> each.withResults(own)))
                .toList();
    }

    private static <T extends Record> Stream<Action> changing(
            View view, ResourceType<T> kind, UnaryOperator<T> change) {
        return view.resources(kind).stream()
                .mapMulti((stored, actions) -> {
                    T before = kind.decode(stored);
                    T after = change.apply(before);
                    if (!after.equals(before)) {
                        actions.accept(
                                new Action.PutResource(
                                        kind.encode(stored.name(), after),
                                        stored.meta().version()));
                    }
                });
    }
}
