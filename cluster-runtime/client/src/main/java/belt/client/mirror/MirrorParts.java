package belt.client.mirror;

import belt.core.Bytes;
import java.util.List;
import java.util.Map;

/// The mirror as the leader has it.
///
/// @param managers the host names of the cluster's managers
/// @param versions of all parts that were asked for, by name
/// @param contents of those that have changed, by name
public record MirrorParts(
        List<String> managers, Map<String, Long> versions, Map<String, Bytes> contents) {}
