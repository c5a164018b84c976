package belt.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The template of a service's tasks.
///
/// @param runtime what runs it
/// @param container the container, or the process under EXEC
/// @param limits maximum resources
/// @param reservations guaranteed resources, which the scheduler counts
/// @param restart when a task that ended is replaced
/// @param placement where it may run
/// @param logDriver null = the cluster's default
/// @param networks the networks of the task
/// @param forceUpdate a counter; a change replaces all tasks
public record TaskSpec(
        TaskRuntime runtime,
        ContainerSpec container,
        Resources limits,
        Resources reservations,
        RestartPolicy restart,
        Placement placement,
        @Nullable LogDriver logDriver,
        List<NetworkAttachmentConfig> networks,
        long forceUpdate) {
    public TaskSpec {
        networks = List.copyOf(networks);
    }

    /// A container task with default settings.
    public static TaskSpec of(ContainerSpec container) {
        return new TaskSpec(
                TaskRuntime.CONTAINER,
                container,
                Resources.NONE,
                Resources.NONE,
                RestartPolicy.DEFAULT,
                Placement.NONE,
                null,
                List.of(),
                0);
    }

    public TaskSpec withContainer(ContainerSpec other) {
        return new TaskSpec(
                runtime,
                other,
                limits,
                reservations,
                restart,
                placement,
                logDriver,
                networks,
                forceUpdate);
    }

    public TaskSpec withLimits(Resources other) {
        return new TaskSpec(
                runtime,
                container,
                other,
                reservations,
                restart,
                placement,
                logDriver,
                networks,
                forceUpdate);
    }

    public TaskSpec withRestart(RestartPolicy other) {
        return new TaskSpec(
                runtime,
                container,
                limits,
                reservations,
                other,
                placement,
                logDriver,
                networks,
                forceUpdate);
    }

    public TaskSpec withPlacement(Placement other) {
        return new TaskSpec(
                runtime,
                container,
                limits,
                reservations,
                restart,
                other,
                logDriver,
                networks,
                forceUpdate);
    }

    public TaskSpec withLogDriver(@Nullable LogDriver other) {
        return new TaskSpec(
                runtime,
                container,
                limits,
                reservations,
                restart,
                placement,
                other,
                networks,
                forceUpdate);
    }

    public TaskSpec withNetworks(List<NetworkAttachmentConfig> other) {
        return new TaskSpec(
                runtime,
                container,
                limits,
                reservations,
                restart,
                placement,
                logDriver,
                other,
                forceUpdate);
    }

    public TaskSpec withRuntime(TaskRuntime other) {
        return new TaskSpec(
                other,
                container,
                limits,
                reservations,
                restart,
                placement,
                logDriver,
                networks,
                forceUpdate);
    }

    public TaskSpec withReservations(Resources other) {
        return new TaskSpec(
                runtime,
                container,
                limits,
                other,
                restart,
                placement,
                logDriver,
                networks,
                forceUpdate);
    }

    public TaskSpec withForceUpdate(long other) {
        return new TaskSpec(
                runtime,
                container,
                limits,
                reservations,
                restart,
                placement,
                logDriver,
                networks,
                other);
    }

    public LogDriver logDriverOrDefault() {
        return logDriver == null ? LogDriver.DEFAULT : logDriver;
    }
}
