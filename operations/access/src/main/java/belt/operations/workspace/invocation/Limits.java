package belt.operations.workspace.invocation;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// How much an operation does at once, and when it gives up.
///
/// @param parallel how many nodes are worked on together
/// @param timeout how long it waits for a state
/// @param names how many names patterns may make
/// @param canary how many nodes go first, all of which have to succeed
/// @param failures begin no more once more nodes than this have failed; null for no limit
/// @param timeoutGiven whether the operator chose the timeout
public record Limits(
        int parallel,
        Duration timeout,
        int names,
        int canary,
        @Nullable FailLimit failures,
        boolean timeoutGiven) {}
