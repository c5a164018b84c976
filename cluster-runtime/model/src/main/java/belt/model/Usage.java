package belt.model;

import org.jspecify.annotations.Nullable;

/// What some running tasks of a service use together.
///
/// @param task null for a sum over tasks
/// @param tasks how many were measured
/// @param nanoCpus on average during the measurement, in billionths of a processor
/// @param memoryBytes at its end, without the cache that the kernel drops first
public record Usage(
        ServiceId service, @Nullable TaskId task, long tasks, long nanoCpus, long memoryBytes) {
    public static Usage none(ServiceId service) {
        return new Usage(service, null, 0, 0, 0);
    }

    public Usage plus(Usage other) {
        return new Usage(
                service,
                null,
                tasks + other.tasks,
                nanoCpus + other.nanoCpus,
                memoryBytes + other.memoryBytes);
    }
}
