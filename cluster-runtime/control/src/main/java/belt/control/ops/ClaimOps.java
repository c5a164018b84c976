package belt.control.ops;

import belt.core.ClaimLabel;
import belt.model.ClaimChange;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.Service;
import belt.model.Task;
import belt.model.TaskState;
import belt.model.VolumeClaim;
import belt.model.VolumeIdentity;
import belt.store.Action;
import belt.store.Proposer;
import belt.store.Store;
import belt.store.TxResult;
import belt.store.View;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;

/// Requested changes of claims on volumes; only on the leader.
public final class ClaimOps {
    private final Store store;
    private final Commit commit;

    public ClaimOps(Store store, Proposer proposer) {
        this.store = store;
        this.commit = new Commit(proposer);
    }

    /// Changes claims in one transaction.
    ///
    /// @return the new version of all of them
    /// @throws belt.core.BeltException.Conflict if one was changed in the meantime
    public long put(List<ClaimChange> changes) {
        return committed(
                store.read(view ->
                        changes.stream()
                                .map(change ->
                                        new Action.PutClaim(
                                                changed(view, change), change.version()))
                                .toArray(Action[]::new)));
    }

    private static VolumeClaim changed(View view, ClaimChange change) {
        Node node =
                view.node(change.node())
                        .orElseThrow(() -> SwarmTexts.nodeNotFound(change.node().value()));
        VolumeClaim fresh = VolumeClaim.of(change.volume(), node).withMoving(change.moving());
        if (change.identity() != null) {
            for (Node manager : view.managers()) {
                if (!manager.description().knowsVolumes()) {
                    throw SwarmTexts.managerTooOld("claim", "volume identities", manager);
                }
            }
            return fresh.withIdentity(change.identity());
        }
        return view.claim(change.volume())
                .filter(before -> !change.adopt() && before.node().equals(node.id()))
                .map(before -> before.withMoving(change.moving()))
                .orElseGet(() ->
                        view.supportsResources()
                                ? fresh.adoptingAs(VolumeIdentity.create())
                                : fresh);
    }

    /// @throws belt.core.BeltException.Conflict as {@link #put}
    public void remove(String volume, long version) {
        committed(new Action.RemoveClaim(volume, version));
    }

    private long committed(Action... actions) {
        store.read(ClaimOps::requireManagers);
        if (commit.of(actions) instanceof TxResult.Committed(long version)) {
            return version;
        }
        throw SwarmTexts.outOfSequence();
    }

    /// @throws belt.core.BeltException.InvalidInput if a manager could not read a claim in the log
    static boolean requireManagers(View view) {
        for (Node node : view.managers()) {
            if (!node.description().knowsClaims()) {
                throw SwarmTexts.managerTooOld("claim", "claims on volumes", node);
            }
        }
        return true;
    }

    /// The claims of a service that has run without them: each volume is where a task has last used it.
    static List<Action> ofPastTasks(View view, Service service) {
        if (!service.spec().hasClaims()) {
            return List.of();
        }
        var claims = new TreeMap<String, Action>();
        view.tasksOf(service.id()).stream()
                .filter(task -> task.number() != 0 && task.state() != TaskState.REJECTED)
                .filter(task ->
                        task.state() == TaskState.RUNNING || task.status().container() != null)
                .sorted(
                        Comparator.comparing((Task task) -> task.state() == TaskState.RUNNING)
                                .thenComparingLong(Task::number))
                .forEach(task -> {
                    for (String volume : service.spec().claims(task.slot())) {
                        NodeId node = task.nodeId();
                        if (node != null
                                && view.node(node).isPresent()
                                && view.claim(volume).isEmpty()
                                && mounts(view, task, volume)) {
                            claims.put(volume, new Action.ClaimVolume(volume, node));
                        }
                    }
                });
        return List.copyOf(claims.values());
    }

    private static boolean mounts(View view, Task task, String volume) {
        return view.spec(task.serviceId(), task.specVersion()).stream()
                .anyMatch(spec ->
                        spec.task().container().mounts().stream()
                                .anyMatch(mount ->
                                        ClaimLabel.filled(mount.source(), spec.name(), task.slot())
                                                .equals(volume)));
    }
}
