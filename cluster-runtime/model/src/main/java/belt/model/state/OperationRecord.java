package belt.model.state;

import belt.model.ResourceAccess;
import belt.model.ResourceAccess.Level;
import belt.model.ResourceType;
import java.time.Instant;
import java.util.Locale;

/// The progress of a long-running command, stored under the operation's number.
///
/// @param who the operator, such as `ada@laptop`
/// @param command the command that resumes the operation
/// @param seen when the command last reported its progress
/// @param finished a name pattern of the nodes that a resumed command skips, for work that leaves no trace on a node; may be empty
public record OperationRecord(
        State state,
        String who,
        String command,
        Instant began,
        Instant seen,
        String progress,
        String finished) {
    public static final ResourceType<OperationRecord> KIND =
            new ResourceType<>(
                    "operation", OperationRecord.class, ResourceAccess.of(Level.READ, Level.ADMIN));

    public OperationRecord(
            State state, String who, String command, Instant began, Instant seen, String progress) {
        this(state, who, command, began, seen, progress, "");
    }

    public enum State {
        RUNNING,
        /// An operator has asked it to stop after the current step.
        CANCELLING,
        PAUSED,
        /// The command was interrupted, or has not reported for a minute.
        INTERRUPTED,
        FAILED,
        DONE;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        /// Whether a command is working on the operation.
        public boolean active() {
            return this == RUNNING || this == CANCELLING;
        }
    }

    public static boolean isUpgrade(String command) {
        return command.matches("belt (node |manager )?upgrade( .*)?");
    }

    public OperationRecord withState(State other) {
        return new OperationRecord(other, who, command, began, seen, progress, finished);
    }
}
