package belt.client.usage;

/// What the tasks of a service use together, or one task.
///
/// @param node empty for a service
/// @param running how many tasks run
/// @param measured how many of them the amounts are of
/// @param nanoCpus billionths of a processor
/// @param min the fewest replicas of a service that is scaled by its load; 0 for others
/// @param max the most
public record UsageSummary(
        String name,
        String node,
        long running,
        long measured,
        long nanoCpus,
        long memoryBytes,
        long min,
        long max) {}
