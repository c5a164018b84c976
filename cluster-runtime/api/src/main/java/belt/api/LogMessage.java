package belt.api;

import belt.core.Bytes;
import belt.model.TaskId;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Subscriptions to task logs.
public sealed interface LogMessage extends Message {
    /// ↓ Send these tasks' logs.
    ///
    /// @param subscription a number of the leader's choice
    /// @param since null = from the beginning
    /// @param tail lines from the end; -1 = all
    record LogSubscribe(
            long subscription,
            List<TaskId> tasks,
            boolean follow,
            boolean stdout,
            boolean stderr,
            boolean timestamps,
            @Nullable Instant since,
            long tail)
            implements LogMessage {
        public LogSubscribe {
            tasks = List.copyOf(tasks);
        }
    }

    /// ↓ Ends the subscription.
    record LogUnsubscribe(long subscription) implements LogMessage {}

    /// ↓ Flow control: the node pauses when the total {@link LogChunk#cost} of the subscription reaches `limit`.
    /// A subscription has no limit until its first window arrives.
    record LogWindow(long subscription, long limit) implements LogMessage {}

    /// ↑ A piece of a task's log.
    ///
    /// @param stream 1 = stdout, 2 = stderr
    record LogChunk(long subscription, TaskId task, int stream, Bytes data) implements LogMessage {
        /// Covers the labels that the leader adds to a line. This number is part of the protocol.
        private static final int OVERHEAD_BYTES = 200;

        /// The number of bytes that this chunk takes from a {@link LogWindow}.
        public int cost() {
            return OVERHEAD_BYTES + data.length();
        }
    }

    /// ↑ End of this node's logs for the subscription; `error` is empty if all was sent.
    record LogEnd(long subscription, String error) implements LogMessage {}
}
