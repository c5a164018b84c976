package belt.operations.diagnosis.why;

import java.time.Instant;
import java.util.List;

/// A service or a node with its tasks.
///
/// @param tasks those that should run and do not, then those that run, then the latest that ended
/// @param more how many are left out

public record Details(Explanation explanation, List<Task> tasks, int more) {
    /// @param node empty while it has none
    /// @param state with its error, if it has one
    public record Task(String name, String node, String state, boolean failed, Instant since) {}
}
