package belt.model;

import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The progress of a rolling update (swarm-semantics §2.3).
public record UpdateStatus(
        State state, Instant startedAt, @Nullable Instant completedAt, String message) {
    /// Precedes the node and the reason in the message. Docker's API has no other field for them.
    public static final String PULL_FAILED = " due to failure to get the image on ";

    /// Precedes the description of a container beside which the replacement could not start.
    public static final String VOLUME_IN_USE = " due to a volume conflict: ";

    /// Precedes the node that keeps its task because it would get no new one.
    public static final String OUTDATED_NODE = " due to an unsupported node: ";

    /// Marks an update that only passes on new values of stored secrets.
    public static final String ROTATION = " for a secret rotation";

    /// The states; the API uses their names in lower case.
    public enum State {
        UPDATING,
        PAUSED,
        COMPLETED,
        ROLLBACK_STARTED,
        ROLLBACK_PAUSED,
        ROLLBACK_COMPLETED
    }

    /// Whether it is an unfinished rotation. The previous spec then precedes an earlier update, and would get the new values too.
    public boolean isRotation() {
        return message.contains(ROTATION);
    }

    public boolean isPaused() {
        return state == State.PAUSED || state == State.ROLLBACK_PAUSED;
    }

    /// The node that could not get the image, and the reason, if that stopped the update. No task records this failure.
    public Optional<String> findPullFailure() {
        return findAfter(PULL_FAILED);
    }

    public Optional<String> findVolumeConflict() {
        return findAfter(VOLUME_IN_USE);
    }

    /// What stopped the update before it replaced a task. The same spec can succeed once that is resolved.
    public Optional<String> findObstacle() {
        return findPullFailure().or(this::findVolumeConflict).or(() -> findAfter(OUTDATED_NODE));
    }

    private Optional<String> findAfter(String prefix) {
        int at = message.indexOf(prefix);
        return at < 0 ? Optional.empty() : Optional.of(message.substring(at + prefix.length()));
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
