package belt.model;

import org.jspecify.annotations.Nullable;

/// A named volume on a node's own disk.
///
/// @param empty whether it contains no files and no running container mounts it
/// @param identity null if it has never been claimed
/// @param superseded whether the node has learned that another copy replaced this one

public record LocalVolume(
        String name, boolean empty, @Nullable VolumeIdentity identity, boolean superseded) {}
