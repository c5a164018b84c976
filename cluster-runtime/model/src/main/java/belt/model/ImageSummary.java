package belt.model;

import java.time.Instant;
import java.util.List;

/// An image that the cluster keeps itself.
///
/// @param digest of its configuration
/// @param tags its names; only managers give and tell them
/// @param architecture as images name it: `amd64`
/// @param sizeBytes of its layers, compressed
public record ImageSummary(String digest, List<Tag> tags, String architecture, long sizeBytes) {
    /// @param name with host and tag
    /// @param given of two images with one name, the later one has it
    public record Tag(String name, Instant given) {}

    public ImageSummary {
        tags = List.copyOf(tags);
    }

    public ImageSummary withTags(List<Tag> others) {
        return new ImageSummary(digest, others, architecture, sizeBytes);
    }
}
