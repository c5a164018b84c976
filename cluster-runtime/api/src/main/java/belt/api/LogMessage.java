package belt.api;

import belt.core.Bytes;
import belt.model.ServiceId;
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
    /// @param retained null to send only the logs of `tasks`
    /// @param batchBytes the {@link LogChunk#cost} up to which a chunk may collect lines
    record LogSubscribe(
            long subscription,
            List<TaskId> tasks,
            boolean follow,
            boolean stdout,
            boolean stderr,
            boolean timestamps,
            @Nullable Instant since,
            long tail,
            @Nullable Retained retained,
            int batchBytes)
            implements LogMessage {
        public LogSubscribe {
            tasks = List.copyOf(tasks);
        }
    }

    /// One node's part of a {@link belt.model.RetainedLogs}. Its `until` also applies to the subscription's tasks.
    record Retained(ServiceId service, @Nullable Instant until, long tail, List<TaskId> except) {
        public Retained {
            except = List.copyOf(except);
        }
    }

    /// ↑ All services of which the node has tasks or retained logs. Sent at the start of a session, and after a change.
    record LogInventory(List<ServiceId> services) implements LogMessage {
        public LogInventory {
            services = List.copyOf(services);
        }
    }

    /// ↓ The service was removed: delete its retained logs, and retain no more.
    record DiscardLogs(ServiceId service) implements LogMessage {}

    /// ↓ Ends the subscription.
    record LogUnsubscribe(long subscription) implements LogMessage {}

    /// ↓ Flow control: the node pauses when the total {@link LogChunk#cost} of the subscription reaches `limit`.
    /// A subscription has no limit until its first window arrives.
    record LogWindow(long subscription, long limit) implements LogMessage {}

    /// ↑ Consecutive lines of a task's log. A very long line counts as several.
    ///
    /// @param stream 1 = stdout, 2 = stderr
    /// @param data the first line
    /// @param slot the task's; null unless the subscription includes retained logs
    /// @param more the other lines
    record LogChunk(
            long subscription,
            TaskId task,
            int stream,
            Bytes data,
            @Nullable Long slot,
            List<Bytes> more)
            implements LogMessage {
        /// Covers the labels that the leader adds to a line. This number is part of the protocol.
        private static final int OVERHEAD_BYTES = 200;

        public LogChunk {
            more = List.copyOf(more);
        }

        public static int costOfLine(int bytes) {
            return OVERHEAD_BYTES + bytes;
        }

        /// The number of bytes that this chunk takes from a {@link LogWindow}.
        public int cost() {
            return costOfLine(data.length())
                    + more.stream().mapToInt(line -> costOfLine(line.length())).sum();
        }
    }

    /// ↑ End of this node's logs for the subscription; `error` is empty if all was sent.
    record LogEnd(long subscription, String error) implements LogMessage {}
}
