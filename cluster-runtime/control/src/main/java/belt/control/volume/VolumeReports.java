package belt.control.volume;

import belt.api.VolumeMessage;
import belt.model.LocalVolume;
import belt.model.NodeId;
import belt.model.NodeState;
import belt.model.NodeVolumes;
import belt.model.VolumeClaim;
import belt.model.VolumeIdentity;
import belt.store.Action;
import belt.store.Change;
import belt.store.Proposer;
import belt.store.Store;
import belt.store.TxResult;
import belt.store.View;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Stores what nodes report about their volumes, gives claims their identities, and answers with the claims that concern the node.
public final class VolumeReports {
    /// How long the report of a removed node is kept, counted from its last change.
    private static final Duration REMOVED_NODE_RETENTION = Duration.ofDays(90);

    private final Store store;
    private final Proposer proposer;

    public VolumeReports(Store store, Proposer proposer) {
        this.store = store;
        this.proposer = proposer;
    }

    /// Does not block. The result completes exceptionally if this manager is no longer the leader.
    public CompletableFuture<VolumeMessage.VolumeClaims> receive(
            NodeId node, VolumeMessage.VolumeReport report) {
        List<Action> actions = store.read(view -> changes(view, node, report));
        CompletableFuture<Boolean> stored =
                actions.isEmpty()
                        ? CompletableFuture.completedFuture(true)
                        : proposer.propose(actions)
                                .thenApply(result -> result instanceof TxResult.Committed);
        return stored.thenApply(done -> store.read(view -> reply(view, node, report, done)));
    }

    private static List<Action> changes(View view, NodeId node, VolumeMessage.VolumeReport report) {
        NodeVolumes held = report.volumes();
        var actions = new ArrayList<>(VolumeOrders.storing(view, node, report.results()));
        actions.addAll(SnapshotCopies.afterReport(view, node, held));
        if (!view.find(NodeVolumes.KIND, node.value()).equals(Optional.of(held))) {
            actions.add(
                    new Action.PutResource(
                            NodeVolumes.KIND.encode(node.value(), held), Action.ANY_VERSION));
        }
        for (LocalVolume volume : held.volumes()) {
            // A held claim belongs to its handover.
            view.claim(volume.name())
                    .filter(claim -> !claim.moving())
                    .flatMap(claim ->
                            claim.node().equals(node)
                                    ? advance(view, claim, volume, held)
                                    : rejoined(view, claim, node, volume))
                    .ifPresent(claim ->
                            actions.add(new Action.PutClaim(claim, claim.meta().version())));
        }
        return actions;
    }

    /// Follows a machine that is back under a new id with exactly the claimed copy, once its former record has been removed.
    private static Optional<VolumeClaim> rejoined(
            View view, VolumeClaim claim, NodeId reporter, LocalVolume volume) {
        VolumeIdentity identity = claim.identity();
        if (identity == null
                || !identity.equals(volume.identity())
                || volume.superseded()
                || view.node(claim.node()).isPresent()) {
            return Optional.empty();
        }
        return view.node(reporter)
                .filter(node -> node.description().hostname().equals(claim.hostname()))
                .map(node ->
                        VolumeClaim.of(claim.volume(), node)
                                .withMeta(claim.meta())
                                .withIdentity(identity));
    }

    /// A claim is given an identity first, and is confirmed once the node has written that identity to its disk.
    private static Optional<VolumeClaim> advance(
            View view, VolumeClaim claim, LocalVolume volume, NodeVolumes held) {
        VolumeIdentity onDisk = volume.identity();
        if (claim.identity() != null) {
            return Optional.ofNullable(onDisk)
                    .filter(each -> claim.adopting() && each.equals(claim.identity()))
                    .map(claim::withIdentity);
        }
        if (VolumeLocations.findConflict(view, claim, held).isPresent()) {
            return Optional.empty();
        }
        return Optional.of(
                onDisk == null
                        ? claim.adoptingAs(VolumeLocations.newIdentity(view, claim.volume()))
                        : claim.withIdentity(onDisk));
    }

    private static VolumeMessage.VolumeClaims reply(
            View view, NodeId node, VolumeMessage.VolumeReport report, boolean stored) {
        Set<String> held =
                report.volumes().volumes().stream()
                        .map(LocalVolume::name)
                        .collect(Collectors.toSet());
        List<VolumeClaim> claims =
                view.claims().stream()
                        .filter(claim ->
                                claim.node().equals(node)
                                        || held.contains(claim.volume())
                                        || report.volumes().retained().contains(claim.volume()))
                        .toList();
        var conflicts = new HashMap<String, String>();
        for (VolumeClaim claim : claims) {
            if (claim.node().equals(node)) {
                VolumeLocations.findConflict(view, claim, report.volumes())
                        .ifPresent(text -> conflicts.put(claim.volume(), text));
            } else if (report.volumes().retained().contains(claim.volume())
                    && !isAvailable(view, claim)) {
                conflicts.put(
                        claim.volume(),
                        "the claimed copy of volume " + claim.volume() + " is not available");
            }
        }
        return new VolumeMessage.VolumeClaims(
                report.number(),
                stored,
                claims,
                conflicts,
                VolumeOrders.open(view, node),
                SnapshotCopies.wantedOn(view, node));
    }

    /// The nodes that have to report again after a change of a claim. A hold concerns none.
    public Set<NodeId> affectedBy(Change.OfClaim change) {
        var nodes = new HashSet<NodeId>();
        if (change.after() == null || !change.after().moving()) {
            Stream.concat(Stream.ofNullable(change.before()), Stream.ofNullable(change.after()))
                    .forEach(claim -> {
                        nodes.add(claim.node());
                        if (change.after() == null) {
                            nodes.addAll(
                                    store.read(
                                            view -> SnapshotCopies.holders(view, claim.volume())));
                        }
                        nodes.addAll(
                                store.read(
                                        view -> Set.copyOf(view.copies(claim.volume()).keySet())));
                    });
        }
        return nodes;
    }

    /// The nodes that have a copy of a volume whose claim names a removed node.
    public Set<NodeId> possibleSuccessors() {
        return store.read(view ->
                view.claims().stream()
                        .filter(claim -> view.node(claim.node()).isEmpty())
                        .flatMap(claim -> view.copies(claim.volume()).keySet().stream())
                        .collect(Collectors.toSet()));
    }

    /// Removes the reports of nodes that have left the cluster, unless they are recent and list data, and their snapshots.
    public void prune(Instant now) {
        List<Action> removals =
                store.read(view ->
                        view.resources(NodeVolumes.KIND).stream()
                                .filter(each -> view.node(new NodeId(each.name())).isEmpty())
                                .filter(each ->
                                        NodeVolumes.KIND.decode(each).equals(NodeVolumes.NONE)
                                                || each.meta()
                                                        .updatedAt()
                                                        .plus(REMOVED_NODE_RETENTION)
                                                        .isBefore(now))
                                .<Action>map(each ->
                                        new Action.RemoveResource(
                                                each.kind(), each.name(), each.meta().version()))
                                .toList());
        for (List<Action> actions :
                List.of(removals, store.read(SnapshotCopies::afterRemovalOfNodes))) {
            if (!actions.isEmpty()) {
                var _ = proposer.propose(actions); // repeated when the next node is removed
            }
        }
    }

    /// Whether the claim's node is up and does not contradict the claim. If not, a retained copy may be the last one.
    private static boolean isAvailable(View view, VolumeClaim claim) {
        return view.node(claim.node())
                        .filter(node -> node.status().state() != NodeState.DOWN)
                        .isPresent()
                && view.find(NodeVolumes.KIND, claim.node().value())
                        .map(held ->
                                held.find(claim.volume())
                                        .filter(own ->
                                                Objects.equals(own.identity(), claim.identity()))
                                        .isPresent())
                        .orElse(true);
    }
}
