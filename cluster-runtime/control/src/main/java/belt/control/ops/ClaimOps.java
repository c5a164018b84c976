package belt.control.ops;

import belt.control.volume.VolumeLocations;
import belt.model.ClaimChange;
import belt.model.Edit;
import belt.model.LocalVolume;
import belt.model.Node;
import belt.model.NodeVolumes;
import belt.model.Task;
import belt.model.TaskState;
import belt.model.VolumeClaim;
import belt.model.backup.BackupStatus;
import belt.store.Action;
import belt.store.ChangeAuthor;
import belt.store.Proposer;
import belt.store.Store;
import belt.store.TxResult;
import belt.store.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// Requested changes of claims on volumes; only on the leader.
public final class ClaimOps {
    private final Store store;
    private final Commit commit;

    public ClaimOps(Store store, Proposer proposer) {
        this.store = store;
        this.commit = new Commit(proposer, store);
    }

    /// Changes claims in one transaction.
    ///
    /// @return the new version of all of them
    /// @throws belt.core.BeltException.Conflict if one was changed in the meantime, or its volume is being moved or restored
    public long put(List<ClaimChange> changes) {
        return committed(
                store.read(view -> {
                    changes.forEach(change -> HandoverOps.requireUnreserved(view, change.volume()));
                    return changes.stream()
                            .flatMap(change -> actions(view, change))
                            .toArray(Action[]::new);
                }));
    }

    /// Tasks that use another copy are stopped in the same transaction.
    public static Stream<Action> actions(View view, ClaimChange change) {
        var put = new Action.PutClaim(changed(view, change), change.version());
        boolean sameCopy =
                change.identity() == null
                        && !change.adopt()
                        && view.claim(change.volume())
                                .filter(claim -> claim.node().equals(change.node()))
                                .isPresent();
        List<Long> displaced =
                sameCopy
                        ? List.of()
                        : VolumeLocations.users(view, change.volume()).stream()
                                .filter(VolumeLocations::isLive)
                                .filter(task ->
                                        change.identity() != null
                                                || !change.node().equals(task.nodeId()))
                                .map(Task::number)
                                .sorted()
                                .toList();
        return displaced.isEmpty()
                ? Stream.of(put)
                : Stream.of(put, new Action.DesireTasks(displaced, TaskState.SHUTDOWN));
    }

    /// The entry in the cluster's history for volumes that a control loop moves or restores on an operator's behalf.
    public static Action historyOf(List<String> volumes, ChangeAuthor author) {
        return Commit.record(author, new Edit.OfLarge("volume", String.join(", ", volumes)));
    }

    private static VolumeClaim changed(View view, ClaimChange change) {
        Node node =
                view.node(change.node())
                        .orElseThrow(() -> SwarmTexts.nodeNotFound(change.node().value()));
        VolumeClaim fresh = VolumeClaim.of(change.volume(), node);
        if (change.identity() != null) {
            return fresh.withIdentity(change.identity());
        }
        VolumeClaim before = view.claim(change.volume()).orElse(null);
        if (before != null && !change.adopt() && before.node().equals(node.id())) {
            return before.withMoving(false);
        }
        LocalVolume there = view.copies(change.volume()).get(node.id());
        if (before != null && there != null && continues(before, node, there)) {
            return fresh.withIdentity(Objects.requireNonNull(there.identity()));
        }
        return fresh.adoptingAs(VolumeLocations.newIdentity(view, change.volume()));
    }

    /// @throws belt.core.BeltException.Conflict as {@link #put}
    public void remove(String volume, long version) {
        var actions = new ArrayList<Action>(List.of(new Action.RemoveClaim(volume, version)));
        store.read(
                        view -> {
                            HandoverOps.requireUnreserved(view, volume);
                            return view.resource(BackupStatus.KIND, volume);
                        })
                .ifPresent(status ->
                        actions.add(
                                new Action.RemoveResource(
                                        status.kind(), volume, status.meta().version())));
        store.read(view -> view.claim(volume).flatMap(claim -> withdrawReport(view, claim)))
                .ifPresent(actions::add);
        committed(actions.toArray(Action[]::new));
    }

    /// The last report of a node that is down would otherwise attract the next claim.
    private static Optional<Action> withdrawReport(View view, VolumeClaim claim) {
        String node = claim.node().value();
        return view.find(NodeVolumes.KIND, node)
                .map(held ->
                        new NodeVolumes(
                                held.volumes().stream()
                                        .map(each ->
                                                each.name().equals(claim.volume())
                                                        ? new LocalVolume(
                                                                each.name(),
                                                                each.empty(),
                                                                each.identity(),
                                                                true)
                                                        : each)
                                        .toList(),
                                held.retained(),
                                held.paths(),
                                held.writers(),
                                held.snapshots()))
                .map(rest ->
                        new Action.PutResource(
                                NodeVolumes.KIND.encode(node, rest), Action.ANY_VERSION));
    }

    private long committed(Action... actions) {
        if (commit.of(actions) instanceof TxResult.Committed(long version)) {
            return version;
        }
        throw SwarmTexts.outOfSequence();
    }

    /// Whether a copy is a later one than the claim names, or the claimed copy itself on a machine that has joined again with another id.
    private static boolean continues(VolumeClaim claim, Node node, LocalVolume copy) {
        return copy.isNewerThan(claim)
                || (!claim.node().equals(node.id())
                        && !copy.superseded()
                        && copy.identity() != null
                        && copy.identity().equals(claim.identity()));
    }
}
