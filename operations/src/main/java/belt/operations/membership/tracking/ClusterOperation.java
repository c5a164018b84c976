package belt.operations.membership.tracking;

import belt.model.state.OperationRecord;
import belt.model.state.OperationRecord.State;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// An operation of a cluster. One that an operator's belt makes, node by node, is kept as an {@link OperationRecord},
/// which that belt rewrites while it works; others are the managers' own.
///
/// @param id a number, or what the managers change: `service/web`, `ca`
/// @param state what became of it
/// @param who made it: `ada@laptop`; empty for the managers' own
/// @param command continues it, on any operator's machine
/// @param began when it began; null if the managers do not say
/// @param seen when its belt last reported; null for the managers' own
/// @param progress how far it is: `3 of 50, w4: rebooting`
public record ClusterOperation(
        String id,
        State state,
        String who,
        String command,
        @Nullable Instant began,
        @Nullable Instant seen,
        String progress) {

    private static final Duration SILENCE = Duration.ofMinutes(1);

    static ClusterOperation of(String id, OperationRecord stored) {
        return new ClusterOperation(
                id,
                stored.state(),
                stored.who(),
                stored.command(),
                stored.began(),
                stored.seen(),
                stored.progress());
    }

    /// Only for the operations of commands; the managers' own are not stored.
    OperationRecord toRecord() {
        return new OperationRecord(
                state,
                who,
                command,
                Objects.requireNonNull(began),
                Objects.requireNonNull(seen),
                progress);
    }

    ClusterOperation with(State other, Instant now, String how) {
        return new ClusterOperation(id, other, who, command, began, now, how);
    }

    /// As it has to be understood now: a belt that is silent is gone.
    ClusterOperation at(Instant now) {
        boolean silent = seen != null && Duration.between(seen, now).compareTo(SILENCE) > 0;
        return silent && state.active()
                ? new ClusterOperation(id, State.INTERRUPTED, who, command, began, seen, progress)
                : this;
    }

    /// Whether nobody needs to see it any more.
    boolean isOver(Instant now) {
        return !state.active()
                && state != State.INTERRUPTED
                && seen != null
                && Duration.between(seen, now).compareTo(Duration.ofHours(1)) > 0;
    }
}
