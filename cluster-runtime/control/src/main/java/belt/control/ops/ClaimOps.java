package belt.control.ops;

import belt.core.ClaimLabel;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.Service;
import belt.model.Task;
import belt.model.TaskState;
import belt.model.VolumeClaim;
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

    /// @param version the version that the caller saw; 0 for a new claim
    /// @return the new version
    /// @throws belt.core.BeltException.Conflict if it was changed in the meantime
    public long put(VolumeClaim claim, long version) {
        return committed(new Action.PutClaim(claim, version));
    }

    /// @throws belt.core.BeltException.Conflict as {@link #put}
    public void remove(String volume, long version) {
        committed(new Action.RemoveClaim(volume, version));
    }

    private long committed(Action action) {
        store.read(ClaimOps::requireManagers);
        if (commit.of(action) instanceof TxResult.Committed(long version)) {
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
