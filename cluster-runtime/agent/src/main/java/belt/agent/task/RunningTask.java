package belt.agent.task;

import belt.model.ContainerStatus;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.TaskId;
import java.time.Instant;

/// A task that runs on this node.
///
/// @param since by this node's clock
public record RunningTask(
        TaskId id, ServiceId service, ServiceSpec spec, ContainerStatus container, Instant since) {
    public String serviceName() {
        return spec.name();
    }
}
