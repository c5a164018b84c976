package belt.operations.access.api;

import belt.model.state.OperationRecord;
import belt.operations.Progress;
import java.time.Instant;
import java.util.List;

/// The operations of one kind that the leader runs by itself, as `belt op` lists, follows and cancels them.
public interface LeaderOperations {
    /// @param id the kind, a slash, and a name, such as `drain/node3`
    /// @param who the operator who asked for it
    /// @param command the command that asked for it; it is only displayed
    record Entry(
            String id,
            OperationRecord.State state,
            String who,
            String command,
            Instant began,
            String progress) {}

    /// The first part of their IDs.
    String kind();

    /// Those that are under way or have ended within the last hour.
    List<Entry> list() throws InterruptedException;

    /// Waits for the end.
    ///
    /// @throws belt.core.BeltException if the operation fails
    void follow(String id, Progress progress) throws InterruptedException;

    /// What {@link #cancel} leaves behind, in a few words, for the plan and the question.
    String effectOfCancel(String id) throws InterruptedException;

    /// Asks the leader to stop, and does not wait for it.
    ///
    /// @throws belt.core.BeltException.Refused if it is too late
    void cancel(String id) throws InterruptedException;
}
