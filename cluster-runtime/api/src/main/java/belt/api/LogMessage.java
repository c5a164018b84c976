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
    record LogSubscribe(
            long subscription,
            List<TaskId> tasks,
            boolean follow,
            boolean stdout,
            boolean stderr,
            boolean timestamps,
            @Nullable Instant since,
            long tail,
            @Nullable Retained retained)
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

    /// ↑ A piece of a task's log.
    ///
    /// @param stream 1 = stdout, 2 = stderr
    /// @param slot the task's; null unless the subscription includes retained logs
    record LogChunk(long subscription, TaskId task, int stream, Bytes data, @Nullable Long slot)
            implements LogMessage {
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
