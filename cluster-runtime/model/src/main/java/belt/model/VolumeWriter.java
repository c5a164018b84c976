package belt.model;

import belt.core.StackLabel;

/// A container that mounts data for writing.
///
/// @param source a volume's name, or the absolute path of a bind mount
/// @param container its name
/// @param task whether it belongs to a service. A container of Docker Compose does not, whatever its project is called
/// @param service for a container of Docker Compose, the name that its service would have in the cluster; empty for other plain containers
/// @param stack empty unless it is a task of a stack
public record VolumeWriter(
        String source, String container, boolean task, String service, String stack) {
    /// A task of a service.
    public static VolumeWriter of(String source, String container, ServiceSpec spec) {
        return new VolumeWriter(
                source,
                container,
                true,
                spec.name(),
                spec.container().labels().getOrDefault(StackLabel.NAME, ""));
    }

    public boolean isBind() {
        return source.startsWith("/");
    }

    /// The services without a stack form one project. Each plain container is a project of its own.
    public boolean isSameProject(VolumeWriter other) {
        return task == other.task
                && (task
                        ? stack.equals(other.stack) || service.equals(other.service)
                        : container.equals(other.container));
    }

    public String describe(String node) {
        return "container %s on %s is writing to %s"
                .formatted(container, node, isBind() ? source : "volume " + source);
    }
}
