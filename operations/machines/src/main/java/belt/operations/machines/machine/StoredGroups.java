package belt.operations.machines.machine;

import belt.client.ClusterClient;
import belt.client.ResourceClient;
import belt.model.state.GroupDecision;
import belt.model.state.GroupPolicy;
import belt.model.state.GroupStatus;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// The rules and the status of a cluster's autoscaled groups.
public record StoredGroups(ResourceClient resources) {
    public static StoredGroups of(ClusterClient manager) {
        return new StoredGroups(manager.resources());
    }

    public GroupPolicy policy() {
        return resources.find(GroupPolicy.KIND, GroupPolicy.NAME).orElse(GroupPolicy.NONE);
    }

    public GroupStatus status() {
        return resources.find(GroupStatus.KIND, GroupStatus.NAME).orElse(GroupStatus.NONE);
    }

    public void changeStatus(UnaryOperator<GroupStatus> change) {
        resources.change(
                GroupStatus.KIND,
                GroupStatus.NAME,
                stored -> Optional.of(change.apply(stored.orElse(GroupStatus.NONE))));
    }

    public void publish(GroupDecision decision) {
        resources.put(GroupDecision.KIND, GroupDecision.NAME, decision);
    }

    /// Stores the rules and lets the autoscaler retry what has failed. The writes are ordered so that `belt up` detects an interrupted call.
    public void apply(GroupPolicy policy) {
        if (policy.groups().isEmpty()) {
            resources.remove(GroupStatus.KIND, GroupStatus.NAME);
            resources.remove(GroupDecision.KIND, GroupDecision.NAME);
            resources.remove(GroupPolicy.KIND, GroupPolicy.NAME);
        } else {
            resources.put(GroupPolicy.KIND, GroupPolicy.NAME, policy);
            changeStatus(GroupStatus::forgiven);
        }
    }
}
