package belt.http.swarm.log;

import belt.model.LogOrigin;
import belt.model.NodeId;
import belt.model.RetainedLogs;
import belt.model.TaskId;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/// The source of logs: those of tasks from all nodes, on the leader; those of this node's own programs.
public interface LogSource {
    /// A reader's request.
    ///
    /// @param timestamps whether each line begins with its time
    /// @param since null = from the beginning
    /// @param tail lines from the end of each task's log; -1 = all
    /// @param retained null to read only the logs of the given tasks
    record Request(
            boolean follow,
            boolean stdout,
            boolean stderr,
            boolean timestamps,
            @Nullable Instant since,
            long tail,
            @Nullable RetainedLogs retained) {}

    /// Receives log data without blocking.
    interface Sink {
        /// A chunk of one task's log, not necessarily whole lines.
        ///
        /// @param stream 1 = stdout, 2 = stderr
        void chunk(LogOrigin origin, int stream, byte[] data);

        /// Calls `grant` once, as soon as the reader has caught up, with the number of bytes that may be in transit.
        void whenReady(IntConsumer grant);

        /// All nodes are done.
        ///
        /// @param missing the logs that could not be read, one line each
        void end(List<String> missing);
    }

    /// Starts reading.
    ///
    /// @param tasks the tasks by their nodes
    /// @param missing logs already known to be missing, passed to `end` with the rest
    /// @return a number for {@link #cancel}
    long open(Map<NodeId, List<TaskId>> tasks, List<String> missing, Request spec, Sink sink);

    /// The reader disconnected; has no effect after the end.
    void cancel(long number);

    /// Copies the log of a program of this node, as text, until its end or, when following, until interrupted.
    ///
    /// @param unit `beltd` or `engine`
    /// @param tail lines from the end; -1 = all
    /// @throws belt.core.BeltException.NotFound if there is no such log
    void copy(String unit, long tail, boolean follow, OutputStream to)
            throws IOException, InterruptedException;
}
