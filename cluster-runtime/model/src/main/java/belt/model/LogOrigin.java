package belt.model;

import org.jspecify.annotations.Nullable;

/// The task that wrote a line of a log.
///
/// @param slot null unless the reader has asked for {@link RetainedLogs}, whose tasks it cannot look up
public record LogOrigin(NodeId node, TaskId task, @Nullable Long slot) {
    /// Stands for the details of a line in a compact log, if they are those of the previous line.
    public static final String UNCHANGED = "=";
}
