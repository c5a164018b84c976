package belt.agent.task;

import belt.engine.LogQuery;
import belt.model.TaskStatus;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/// Runs one task. The task's runner calls one method at a time, except `logs`; each may be repeated after a failure or
/// a restart of beltd, and then continues from the current state. Methods block on a virtual thread and return early
/// when interrupted. {@link belt.core.BeltException.Unreachable} leads to a retry; any other exception fails the task.
public interface Controller {
    /// Passes the task's last recorded status, before any other call. Does not block.
    default void resume(TaskStatus status) {}

    /// Replaces the grace period for later calls of `stop`. Does not block.
    default void stopWithin(Duration timeout) {}

    /// Fetches what the task needs and creates the container or the folder, without starting anything.
    Observation prepare() throws InterruptedException;

    /// Starts it and returns once it runs, and is healthy if it has a health check. Has no effect if it is already
    /// started.
    Observation start() throws InterruptedException;

    /// Sets the receiver of the error that explains why `start` has not returned yet. Does not block.
    default void onDelay(Consumer<String> receiver) {}

    /// Completes when the task ends by itself; at once if it already has. No thread waits for it. Completes
    /// exceptionally if the outcome cannot be determined.
    CompletionStage<Exit> exit();

    /// Stops it with its stop signal, and kills it when the grace time is over. Has no effect if it does not run.
    Observation stop() throws InterruptedException;

    /// Reports that the leader no longer lists the task, or is removing it. Does not block, and may be called during `stop`.
    default void unlisted() {}

    /// Removes its remains; called after `stop`.
    void remove() throws InterruptedException;

    /// Whether its log is a terminal's output, in which nothing separates a timestamp from unfinished text before it.
    default boolean hasTerminal() {
        return false;
    }

    /// Whether {@link #remove} would delete its log. A task that has passed on its container has passed on the log too.
    default boolean ownsLog() throws InterruptedException {
        return true;
    }

    /// Reads its log until the end, or with `follow` until the task has ended.
    void logs(LogQuery query, LogQuery.Sink sink) throws InterruptedException;
}
