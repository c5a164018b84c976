package belt.model.deploy;

import belt.model.DiskOrder;
import belt.model.ResourceAccess;
import belt.model.ResourceType;
import java.util.List;

/// The orders for a deployment's snapshot, one for each node. It is stored under the deployment's ID until the snapshot is complete or the
/// deployment ends.
///
/// @param incarnation that of the cluster that gave the orders
public record PendingSnapshot(String incarnation, List<DiskOrder> orders) {
    public static final ResourceType<PendingSnapshot> KIND =
            new ResourceType<>("pending-snapshot", PendingSnapshot.class, ResourceAccess.INTERNAL);

    public PendingSnapshot {
        orders = List.copyOf(orders);
    }

    public List<DiskOrder> openOrders() {
        return orders.stream().filter(order -> !order.done()).toList();
    }

    public PendingSnapshot withResults(List<DiskOrder.Result> results) {
        return new PendingSnapshot(
                incarnation,
                orders.stream()
                        .map(order ->
                                results.stream()
                                        .filter(result -> result.order().equals(order.id()))
                                        .findFirst()
                                        .map(result -> order.finished(result.error()))
                                        .orElse(order))
                        .toList());
    }
}
