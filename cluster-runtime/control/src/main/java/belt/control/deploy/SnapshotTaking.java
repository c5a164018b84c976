package belt.control.deploy;

import belt.control.volume.VolumeOrders;
import belt.control.wait.Failed;
import belt.core.ByteSize;
import belt.core.Durations;
import belt.core.RandomId;
import belt.model.DiskOrder;
import belt.model.Node;
import belt.model.NodeDescription;
import belt.model.NodeId;
import belt.model.NodeState;
import belt.model.NodeVolumes;
import belt.model.SnapshotCopy;
import belt.model.VolumeClaim;
import belt.model.VolumeIdentity;
import belt.model.deploy.DeploymentState;
import belt.model.deploy.Failure;
import belt.model.deploy.PendingSnapshot;
import belt.model.deploy.Report;
import belt.model.state.DataSnapshot;
import belt.store.Action;
import belt.store.Store;
import belt.store.View;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Orders a deployment's snapshot from the nodes, and stores it when all have made their copies. Methods that return false have to wait.
record SnapshotTaking(Store store, StateWriter writer, StepClock patience) {
    private static final Duration NOTICE = Duration.ofSeconds(2);

    /// Longer than a node works on an order.
    private static final Duration TIMEOUT = Duration.ofMinutes(35);

    private static final int COPY_ID_LENGTH = 12;

    private record Transaction(DeploymentState next, List<Action> actions) {}

    boolean proceed(List<String> volumes) {
        Optional<Transaction> due = store.read(view -> findTransaction(view, volumes));
        due.ifPresent(each -> writer.store(each.next(), each.actions()));
        return due.isPresent();
    }

    private Optional<Transaction> findTransaction(View view, List<String> volumes) {
        if (view.resource(DataSnapshot.KIND, writer.id()).isPresent()) {
            return Optional.of(new Transaction(writer.state().advanced(), List.of()));
        }
        PendingSnapshot pending = view.find(PendingSnapshot.KIND, writer.id()).orElse(null);
        if (pending == null) {
            return order(view, volumes);
        }
        pending.orders().forEach(order -> requireProgress(view, order));
        return pending.openOrders().isEmpty()
                ? Optional.of(record(view, pending))
                : Optional.empty();
    }

    private Optional<Transaction> order(View view, List<String> volumes) {
        DeploymentState next = writer.state();
        var parts = new LinkedHashMap<NodeId, List<DiskOrder.Part>>();
        for (String volume : volumes.stream().distinct().toList()) {
            VolumeClaim claim = view.claim(volume).orElse(null);
            VolumeIdentity identity = claim == null || claim.adopting() ? null : claim.identity();
            if (claim == null || identity == null) {
                next =
                        next.noting(
                                Report.Line.warning(
                                        "no snapshot of "
                                                + volume
                                                + ": it no longer has claimed data"));
            } else if (claim.moving()) {
                patience.requireTime("volume " + volume + " has been moved or restored");
                return Optional.empty();
            } else {
                requireNode(view, claim.node(), volume);
                parts.computeIfAbsent(claim.node(), _ -> new ArrayList<>())
                        .add(
                                new DiskOrder.Part(
                                        volume,
                                        identity,
                                        RandomId.next().substring(0, COPY_ID_LENGTH)));
            }
        }
        if (parts.isEmpty()) {
            return Optional.of(new Transaction(next.advanced(), List.of()));
        }
        var pending =
                new PendingSnapshot(
                        VolumeOrders.incarnation(view),
                        parts.entrySet().stream()
                                .map(each ->
                                        DiskOrder.snapshot(
                                                RandomId.next(), each.getKey(), each.getValue()))
                                .toList());
        var actions =
                new ArrayList<>(new DataSnapshots(view, writer.stack()).makingRoomFor(volumes));
        actions.add(new Action.PutResource(PendingSnapshot.KIND.encode(writer.id(), pending), 0));
        return Optional.of(new Transaction(next, actions));
    }

    private static void requireNode(View view, NodeId id, String volumes) {
        Node node = view.node(id).orElse(null);
        String name = Adoption.hostname(view, id);
        if (node == null || node.status().state() == NodeState.DOWN) {
            throw failed(volumes, "node " + name + " is down", "belt why " + name);
        }
        if (!node.description().features().contains(NodeDescription.SNAPSHOTS)) {
            throw failed(volumes, "beltd on " + name + " is too old", "belt upgrade");
        }
    }

    private void requireProgress(View view, DiskOrder order) {
        String volumes = names(order);
        String node = Adoption.hostname(view, order.node());
        if (order.done()) {
            if (!order.succeeded()) {
                throw failed(volumes + " on " + node, order.error(), "belt volume ls");
            }
            return;
        }
        requireNode(view, order.node(), volumes);
        if (patience.exceeds(TIMEOUT)) {
            throw failed(
                    volumes,
                    node + " did not finish it in " + Durations.text(TIMEOUT),
                    "belt why " + node);
        }
        if (patience.exceeds(NOTICE)) {
            patience.lines()
                    .add(Report.Line.note("taking a snapshot of " + volumes + " on " + node));
        }
    }

    private Transaction record(View view, PendingSnapshot pending) {
        DeploymentState next = writer.state().advanced();
        var volumes = new ArrayList<DataSnapshot.Volume>();
        var copies = new ArrayList<SnapshotCopy>();
        for (DiskOrder order : pending.orders()) {
            String node = Adoption.hostname(view, order.node());
            NodeVolumes held =
                    view.find(NodeVolumes.KIND, order.node().value()).orElse(NodeVolumes.NONE);
            long bytes = 0;
            for (DiskOrder.Part part : order.parts()) {
                SnapshotCopy copy =
                        held.findSnapshot(part.copy())
                                .orElseThrow(() ->
                                        failed(
                                                part.volume(),
                                                "its copy on " + node + " was removed",
                                                "belt volume ls --retained"));
                copies.add(copy);
                bytes += copy.bytes();
                volumes.add(
                        new DataSnapshot.Volume(
                                part.volume(),
                                order.node(),
                                node,
                                part.identity(),
                                copy.bytes(),
                                copy.id(),
                                false));
            }
            next =
                    next.noting(
                            Report.Line.note(
                                    "snapshot of %s on %s: %s, paused for %d ms"
                                            .formatted(
                                                    names(order),
                                                    node,
                                                    new ByteSize(bytes),
                                                    copies.getLast().pause().toMillis())));
        }
        var snapshot =
                new DataSnapshot(
                        writer.stack(),
                        next.header().order(),
                        Collections.min(copies.stream().map(SnapshotCopy::taken).toList()),
                        Collections.max(copies.stream().map(SnapshotCopy::pause).toList()),
                        volumes,
                        "");
        var actions =
                new ArrayList<>(new DataSnapshots(view, writer.stack()).withdrawing(writer.id()));
        actions.add(new Action.PutResource(DataSnapshot.KIND.encode(writer.id(), snapshot), 0));
        return new Transaction(next, actions);
    }

    private static String names(DiskOrder order) {
        return order.parts().stream().map(DiskOrder.Part::volume).collect(Collectors.joining(", "));
    }

    private static Failed failed(String volumes, String reason, String remedy) {
        return new Failed(
                new Failure(
                                Failure.Kind.FAILED,
                                "the snapshot of " + volumes + " failed: " + reason)
                        .withDetail(
                                "the deployment stopped before it put the data at risk; to deploy without a snapshot, add --no-snapshot")
                        .withRemedy(remedy));
    }
}
