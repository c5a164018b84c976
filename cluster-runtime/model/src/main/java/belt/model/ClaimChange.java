package belt.model;

import org.jspecify.annotations.Nullable;

/// A request to create or change a claim.
///
/// @param version the version of the claim that the caller has read; 0 creates it
/// @param identity a complete copy that is staged on the node and becomes the volume; null for none
/// @param adopt whether whatever the node has under the volume's name becomes the volume, as a new data set. A change of node without an
///     identity implies it
public record ClaimChange(
        String volume,
        long version,
        NodeId node,
        @Nullable VolumeIdentity identity,
        boolean adopt) {}
