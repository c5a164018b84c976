package belt.agent.task;

import belt.api.TaskMessage.AssignedTask;
import belt.model.Dialect;
import belt.model.PortConfig;
import belt.model.SecretReferences;
import belt.model.SecretValues;
import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import belt.model.TaskId;
import belt.model.TaskVolume;
import java.util.List;

/// Everything that is needed to run a task.
///
/// @param task the task
/// @param spec the service's spec of the version that the task was created from
/// @param node the node it runs on
/// @param shares assigns the node's generic resources
/// @param files provides its secrets and configs
public record TaskWork(
        AssignedTask task,
        ServiceSpec spec,
        LocalNode node,
        ResourceShares shares,
        TaskFiles files) {
    public TaskId id() {
        return task.id();
    }

    /// Asks the leader, unless the container refers to none.
    ///
    /// @throws belt.core.BeltException.Unreachable if the leader cannot be reached at the moment
    public SecretValues storedSecrets() throws InterruptedException {
        return SecretReferences.in(spec.container()).isEmpty()
                ? SecretValues.NONE
                : files.storedSecrets(this);
    }

    /// Whether it has secrets or configs.
    public boolean hasFiles() {
        return spec.task().container().files().findAny().isPresent();
    }

    /// Whether its secrets and configs outlast its exit. The engine cannot copy files to or from a container whose mounts are missing.
    boolean keepsFiles() {
        return spec.dialect().has(Dialect.Rule.CONTAINER_LIFECYCLE) && spec.schedule().isEmpty();
    }

    /// `web.1`, or `web.<node id>` for slot 0 (swarm-semantics §1.5).
    public String slotName() {
        return spec.name() + "." + slot();
    }

    /// The task's name, and its container's: `web.1.<task id>`.
    public String name() {
        return slotName() + "." + id();
    }

    /// The slot's number, or the node's id for slot 0.
    public String slot() {
        return task.slot() != 0 ? Long.toString(task.slot()) : node.id().value();
    }

    /// The service's published ports.
    public List<PortConfig> ports() {
        return spec.endpoint() == null ? List.of() : spec.endpoint().ports();
    }

    /// The named volumes that it mounts or claims.
    public List<TaskVolume> volumes() {
        return new ServiceVolumes(spec).inSlot(task.slot());
    }
}
