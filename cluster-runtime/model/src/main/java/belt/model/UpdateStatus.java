package belt.model;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// The progress of a rolling update (swarm-semantics §2.3).
public record UpdateStatus(
        State state, Instant startedAt, @Nullable Instant completedAt, String message) {
    /// The states; the API uses their names in lower case.
    public enum State {
        UPDATING,
        PAUSED,
        COMPLETED,
        ROLLBACK_STARTED,
        ROLLBACK_PAUSED,
        ROLLBACK_COMPLETED
    }

    public boolean isPaused() {
        return state == State.PAUSED || state == State.ROLLBACK_PAUSED;
    }

    public boolean isCompleted() {
        return state == State.COMPLETED || state == State.ROLLBACK_COMPLETED;
    }

    public boolean isRollback() {
        return state == State.ROLLBACK_STARTED
                || state == State.ROLLBACK_PAUSED
                || state == State.ROLLBACK_COMPLETED;
    }
}
