package belt.operations.membership.tracking;

import belt.model.state.OperationRecord;
import belt.model.state.OperationRecord.State;
import belt.operations.access.api.LeaderOperations;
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
/// @param finished see {@link OperationRecord#finished}
public record ClusterOperation(
        String id,
        State state,
        String who,
        String command,
        @Nullable Instant began,
        @Nullable Instant seen,
        String progress,
        String finished) {

    private static final Duration SILENCE = Duration.ofMinutes(1);

    /// How long a command that ended early can be resumed without repeating its finished nodes.
    static final Duration RESUMABLE = Duration.ofDays(1);

    public ClusterOperation(
            String id,
            State state,
            String who,
            String command,
            @Nullable Instant began,
            @Nullable Instant seen,
            String progress) {
        this(id, state, who, command, began, seen, progress, "");
    }

    public static ClusterOperation of(LeaderOperations.Entry entry) {
        return new ClusterOperation(
                entry.id(),
                entry.state(),
                entry.who(),
                entry.command(),
                entry.began(),
                null,
                entry.progress());
    }

    static ClusterOperation of(String id, OperationRecord stored) {
        return new ClusterOperation(
                id,
                stored.state(),
                stored.who(),
                stored.command(),
                stored.began(),
                stored.seen(),
                stored.progress(),
                stored.finished());
    }

    /// Only for the operations of commands; the managers' own are not stored.
    OperationRecord toRecord() {
        return new OperationRecord(
                state,
                who,
                command,
                Objects.requireNonNull(began),
                Objects.requireNonNull(seen),
                progress,
                finished);
    }

    ClusterOperation with(State other, Instant now, String how) {
        return new ClusterOperation(id, other, who, command, began, now, how, finished);
    }

    /// As it has to be understood now: a belt that is silent is gone.
    ClusterOperation at(Instant now) {
        boolean silent = seen != null && Duration.between(seen, now).compareTo(SILENCE) > 0;
        return silent && state.active()
                ? new ClusterOperation(
                        id, State.INTERRUPTED, who, command, began, seen, progress, finished)
                : this;
    }

    /// Whether nobody needs to see it any more.
    boolean isOver(Instant now) {
        return !state.active()
                && state != State.INTERRUPTED
                && seen != null
                && Duration.between(seen, now)
                                .compareTo(finished.isEmpty() ? Duration.ofHours(1) : RESUMABLE)
                        > 0;
    }

    ClusterOperation withFinished(String nodes) {
        return new ClusterOperation(id, state, who, command, began, seen, progress, nodes);
    }

    public boolean isUpgrade() {
        return OperationRecord.isUpgrade(command);
    }

    /// Whether a command does the same work, at any pace.
    boolean isContinuedBy(String other) {
        return withoutPace(command).equals(withoutPace(other));
    }

    private static String withoutPace(String command) {
        return command.replaceAll(" --(batch|max-fail) \\S+", "");
    }
}
