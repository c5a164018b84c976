package belt.agent.bind;

import belt.agent.task.TaskWork;
import belt.model.ContainerReuse;
import belt.model.ServiceSpec;
import belt.model.TaskId;

/// The service for which a volume gets a project's files.
///
/// @param service its id
/// @param revision changes when an operator updates or restarts the service
/// @param temporary whether it is a job without a schedule, such as a migration or a one-off command
/// @param container identifies a container that later tasks may continue; empty for any other
public record FileUser(String service, long revision, boolean temporary, String container) {
    public FileUser(String service, long revision, boolean temporary) {
        this(service, revision, temporary, "");
    }

    /// @param creator the task that created the container
    public static FileUser of(TaskWork work, TaskId creator) {
        var task = work.task();
        ServiceSpec spec = work.spec();
        // each run of a scheduled job has a new version
        return new FileUser(
                task.serviceId().value(),
                spec.job() ? 0 : task.specVersion(),
                spec.job() && spec.schedule().isEmpty(),
                ContainerReuse.appliesTo(spec) ? creator.toString() : "");
    }
}
