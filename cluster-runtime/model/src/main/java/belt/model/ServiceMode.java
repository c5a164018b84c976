package belt.model;

/// How many tasks a service has. New cases are only added at the end: the log holds their position.
public sealed interface ServiceMode {
    /// @param replicas slots 1…replicas
    record Replicated(long replicas) implements ServiceMode {}

    /// One task on every eligible node.
    record Global() implements ServiceMode {}

    /// @param maxConcurrent tasks that run at the same time
    /// @param totalCompletions slots 0…n−1, each completed once
    record ReplicatedJob(long maxConcurrent, long totalCompletions) implements ServiceMode {}

    /// Completed once on every eligible node.
    record GlobalJob() implements ServiceMode {}

    /// Whether it has one task per node instead of a number of replicas.
    default boolean isPerNode() {
        return this instanceof Global || this instanceof GlobalJob;
    }

    /// Whether its tasks run to completion.
    default boolean isJob() {
        return this instanceof ReplicatedJob || this instanceof GlobalJob;
    }

    /// Docker's name: `replicated`, `global`, `replicated-job` or `global-job`.
    default String word() {
        return (isPerNode() ? "global" : "replicated") + (isJob() ? "-job" : "");
    }
}
