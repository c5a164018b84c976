package belt.control.volume;

import belt.model.DiskOrder;
import belt.model.LocalVolume;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.NodeVolumes;
import belt.model.Service;
import belt.model.ServiceVolumes;
import belt.model.StoredResource;
import belt.model.VolumeIdentity;
import belt.model.state.ProjectPreview;
import belt.model.state.ProjectPreview.Disk;
import belt.store.Action;
import belt.store.View;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Where the volumes of previews are, and the orders that delete them. The orders follow from the preview, which stores one result for each node.
public final class PreviewDisks {
    private static final int MAX_PROBLEM = 300;

    private PreviewDisks() {}

    /// The nodes on which a service may have created a volume that they have not reported yet.
    public static Stream<NodeId> usedBy(View view, Service service) {
        return new ServiceVolumes(service.spec()).named().isEmpty()
                ? Stream.empty()
                : view.tasksOf(service.id()).stream()
                        .filter(task -> task.number() != 0)
                        .flatMap(task -> Stream.ofNullable(task.nodeId()));
    }

    /// The nodes that have reported one of these volumes, or a copy of one.
    public static Stream<NodeId> holders(View view, Predicate<String> volumes) {
        return view.nodes().stream()
                .map(Node::id)
                .filter(node -> reported(view, node).anyMatch(volumes));
    }

    /// One of these volumes on a node, such as `volume shop_data on node2`.
    public static Optional<String> findExisting(View view, Predicate<String> volumes) {
        return view.nodes().stream()
                .flatMap(node ->
                        reported(view, node.id())
                                .filter(volumes)
                                .map(name ->
                                        "volume " + name + " on " + node.description().hostname()))
                .findFirst();
    }

    private static Stream<String> reported(View view, NodeId node) {
        return view.find(NodeVolumes.KIND, node.value()).stream()
                .flatMap(held ->
                        Stream.concat(
                                held.volumes().stream().map(LocalVolume::name),
                                held.retained().stream()));
    }

    static Set<NodeId> awaitedBy(ProjectPreview preview) {
        return preview.holdings().disks().stream()
                .filter(disk -> disk.stage() == Disk.Stage.ORDERED)
                .map(Disk::node)
                .collect(Collectors.toSet());
    }

    static Stream<DiskOrder> open(View view, NodeId node) {
        return view.resources(ProjectPreview.KIND).stream()
                .map(ProjectPreview.KIND::decode)
                .flatMap(preview -> orders(view, preview, node).stream());
    }

    /// After a restore of the cluster, a name may have passed to another project since the backup. Only the claims' data sets are then
    /// known to be the preview's.
    public static List<DiskOrder> orders(View view, ProjectPreview preview, NodeId node) {
        if (!awaitedBy(preview).contains(node)) {
            return List.of();
        }
        if (preview.origin().incarnation().equals(VolumeOrders.incarnation(view))) {
            return preview.holdings().volumes().stream()
                    .map(volume -> order(preview, node, volume, null))
                    .toList();
        }
        return view.claims().stream()
                .filter(claim -> preview.holdings().hasVolume(claim.volume()))
                .filter(claim -> claim.identity() != null && !claim.adopting())
                .map(claim -> order(preview, node, claim.volume(), claim.identity()))
                .toList();
    }

    private static DiskOrder order(
            ProjectPreview preview, NodeId node, String volume, @Nullable VolumeIdentity identity) {
        return new DiskOrder(
                preview.request().id() + "." + volume,
                node,
                DiskOrder.Kind.DELETE,
                volume,
                identity,
                "",
                List.of(),
                false,
                "");
    }

    /// A node repeats its results while its orders are open, so one of its reports has them all.
    static List<Action> storing(View view, NodeId node, List<DiskOrder.Result> results) {
        if (results.isEmpty()) {
            return List.of();
        }
        var errors = new HashMap<String, String>();
        results.forEach(result -> errors.put(result.order(), result.error()));
        var actions = new ArrayList<Action>();
        for (StoredResource stored : view.resources(ProjectPreview.KIND)) {
            ProjectPreview preview = ProjectPreview.KIND.decode(stored);
            List<String> asked = orders(view, preview, node).stream().map(DiskOrder::id).toList();
            String problem =
                    asked.stream()
                            .map(order -> errors.getOrDefault(order, ""))
                            .filter(error -> !error.isEmpty())
                            .findFirst()
                            .map(error -> error.substring(0, Math.min(error.length(), MAX_PROBLEM)))
                            .orElse("");
            if (!problem.isEmpty() || (!asked.isEmpty() && errors.keySet().containsAll(asked))) {
                var disk =
                        new Disk(
                                node,
                                problem.isEmpty() ? Disk.Stage.CLEAN : Disk.Stage.FAILED,
                                problem);
                actions.add(
                        new Action.PutResource(
                                ProjectPreview.KIND.encode(
                                        stored.name(),
                                        preview.withHoldings(preview.holdings().with(disk))),
                                stored.meta().version()));
            }
        }
        return actions;
    }
}
