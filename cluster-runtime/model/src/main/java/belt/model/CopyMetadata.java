package belt.model;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// What a node stores next to a staged or retained copy of a volume.
///
/// @param labels of the engine's volume, for when it has to be created
/// @param former the identity that a retained copy had while it was the volume's content, if any
/// @param staged the identity under which a claim can activate the copy, if any
/// @param age how long the node has seen that no claim needs the copy, by its monotonic clock
/// @param snapshot set if a deployment has ordered the copy
public record CopyMetadata(
        String volume,
        Map<String, String> labels,
        State state,
        Instant created,
        @Nullable VolumeIdentity former,
        @Nullable VolumeIdentity staged,
        Duration age,
        @Nullable Snapshot snapshot) {
    /// How long a complete copy is kept.
    public static final Duration RETENTION = Duration.ofDays(7);

    public enum State {
        /// It was the volume's content when a snapshot was taken, or until a move or restore replaced it.
        RETAINED,
        /// It is complete and on disk, and has not been activated.
        STAGED,
        /// It is being written, or was abandoned.
        INCOMPLETE
    }

    /// @param source the volume's identity, which the volume keeps
    /// @param incarnation that of the cluster that ordered it
    public record Snapshot(VolumeIdentity source, String incarnation, Duration pause, long bytes) {}

    public CopyMetadata {
        labels = Map.copyOf(labels);
    }

    public CopyMetadata(
            String volume,
            Map<String, String> labels,
            State state,
            Instant created,
            @Nullable VolumeIdentity former,
            @Nullable VolumeIdentity staged,
            Duration age) {
        this(volume, labels, state, created, former, staged, age, null);
    }

    public static CopyMetadata retained(
            String volume,
            Map<String, String> labels,
            Instant now,
            @Nullable VolumeIdentity former) {
        return new CopyMetadata(volume, labels, State.RETAINED, now, former, null, Duration.ZERO);
    }

    public CopyMetadata withState(State other) {
        return new CopyMetadata(
                volume, labels, other, created, former, staged, Duration.ZERO, snapshot);
    }

    public CopyMetadata withStaged(@Nullable VolumeIdentity other) {
        return new CopyMetadata(
                volume, labels, state, created, former, other, Duration.ZERO, snapshot);
    }

    public CopyMetadata withAge(Duration other) {
        return new CopyMetadata(volume, labels, state, created, former, staged, other, snapshot);
    }

    /// Any identity of its data set; null if it has none.
    public @Nullable VolumeIdentity origin() {
        if (staged != null) {
            return staged;
        }
        return snapshot != null ? snapshot.source() : former;
    }

    /// The time until it expires.
    public Duration remaining() {
        Duration left = (state == State.INCOMPLETE ? Duration.ofDays(1) : RETENTION).minus(age);
        return left.isNegative() ? Duration.ZERO : left;
    }

    /// Whether a claim may refer to it. A claim without an identity may refer to any complete copy.
    public boolean isNamedBy(String claimedVolume, @Nullable VolumeIdentity identity) {
        return state != State.INCOMPLETE
                && volume.equals(claimedVolume)
                && (identity == null || identity.equals(former) || identity.equals(staged));
    }
}
