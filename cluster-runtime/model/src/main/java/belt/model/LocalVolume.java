package belt.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// A named volume on a node's own disk.
///
/// @param empty whether it contains no files and no running container mounts it
/// @param identity null if it has never been claimed
/// @param superseded whether the node has learned that another copy replaced this one
/// @param conflicts those of the last update, if the volume replaces a bind mount
/// @param bind null unless the volume replaces a bind mount and has been filled
public record LocalVolume(
        String name,
        boolean empty,
        @Nullable VolumeIdentity identity,
        boolean superseded,
        List<FileConflict> conflicts,
        @Nullable BindStatus bind) {
    public LocalVolume {
        conflicts = List.copyOf(conflicts);
    }

    public LocalVolume(
            String name, boolean empty, @Nullable VolumeIdentity identity, boolean superseded) {
        this(name, empty, identity, superseded, List.of(), null);
    }

    /// Whether it replaces a bind mount to which no container has written, so that the next task can recreate it.
    public boolean hasOnlyShippedFiles() {
        return bind != null && bind.unchanged() && !bind.seedOnly();
    }

    /// See {@link BindStatus#isReplaceable}.
    public boolean isReplaceable() {
        return bind != null && bind.isReplaceable() && !superseded;
    }

    /// Whether it has data that no other copy is known to have replaced.
    public boolean hasCurrentData() {
        return !empty && !superseded;
    }

    /// Whether it replaced the copy that a claim names, as after a cluster was restored from an older backup.
    public boolean isNewerThan(VolumeClaim claim) {
        return !superseded
                && identity != null
                && claim.identity() != null
                && identity.generation() > claim.identity().generation();
    }

    /// Whether it is the copy that a claim names, or a later one.
    public boolean continues(@Nullable VolumeIdentity claimed) {
        return !superseded
                && claimed != null
                && identity != null
                && (identity.equals(claimed) || identity.generation() > claimed.generation());
    }
}
