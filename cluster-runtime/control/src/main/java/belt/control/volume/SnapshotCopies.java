package belt.control.volume;

import belt.model.DiskOrder;
import belt.model.NodeId;
import belt.model.NodeVolumes;
import belt.model.SnapshotCopy;
import belt.model.StoredResource;
import belt.model.VolumeClaim;
import belt.model.state.DataSnapshot;
import belt.store.Action;
import belt.store.View;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Keeps the stored snapshots in line with the copies on the nodes. A node deletes the copies that are no longer listed.
final class SnapshotCopies {
    private SnapshotCopies() {}

    static SnapshotCopy.Wanted wantedOn(View view, NodeId node) {
        Stream<String> taken =
                present(view)
                        .filter(each -> each.node().equals(node))
                        .map(DataSnapshot.Volume::copy);
        Stream<String> ordered =
                VolumeOrders.pendingSnapshots(view)
                        .flatMap(pending -> pending.orders().stream())
                        .filter(order -> order.node().equals(node))
                        .flatMap(order -> order.parts().stream())
                        .map(DiskOrder.Part::copy);
        return new SnapshotCopy.Wanted(
                VolumeOrders.incarnation(view), Stream.concat(taken, ordered).toList());
    }

    static List<NodeId> holders(View view, String volume) {
        return present(view)
                .filter(each -> each.name().equals(volume))
                .map(DataSnapshot.Volume::node)
                .toList();
    }

    private static Stream<DataSnapshot.Volume> present(View view) {
        return view.resources(DataSnapshot.KIND).stream()
                .flatMap(stored -> DataSnapshot.KIND.decode(stored).present().stream());
    }

    /// Forgets the copies that a node no longer has, and those of deleted volumes, whose name may be claimed again by now.
    static List<Action> afterReport(View view, NodeId node, NodeVolumes held) {
        return forgetting(
                view,
                each ->
                        each.node().equals(node)
                                && (held.findSnapshot(each.copy()).isEmpty()
                                        || (view.claim(each.name())
                                                        .map(VolumeClaim::identity)
                                                        .isEmpty()
                                                && held.find(each.name()).isEmpty())));
    }

    static List<Action> afterRemovalOfNodes(View view) {
        return forgetting(view, each -> view.node(each.node()).isEmpty());
    }

    private static List<Action> forgetting(View view, Predicate<DataSnapshot.Volume> gone) {
        var actions = new ArrayList<Action>();
        for (StoredResource stored : view.resources(DataSnapshot.KIND)) {
            DataSnapshot before = DataSnapshot.KIND.decode(stored);
            DataSnapshot after =
                    before.withVolumes(
                            before.volumes().stream()
                                    .map(each -> gone.test(each) ? each.asGone() : each)
                                    .toList());
            long version = stored.meta().version();
            if (after.present().isEmpty()) {
                actions.add(new Action.RemoveResource(stored.kind(), stored.name(), version));
            } else if (!after.equals(before)) {
                actions.add(
                        new Action.PutResource(
                                DataSnapshot.KIND.encode(stored.name(), after), version));
            }
        }
        return actions;
    }
}
