package belt.client.image;

import java.util.List;

/// An image that the cluster keeps itself.
///
/// @param names each with host and tag, the newest last
/// @param architecture as images name it: `amd64`
/// @param sizeBytes of its layers, compressed
/// @param copies how many connected nodes have it
/// @param services those whose present or previous spec names it
public record ClusterImageSummary(
        String digest,
        List<String> names,
        String architecture,
        long sizeBytes,
        long copies,
        List<String> services) {}
