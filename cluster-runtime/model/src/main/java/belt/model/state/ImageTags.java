package belt.model.state;

import belt.model.Platform;
import belt.model.ResourceAccess;
import belt.model.ResourceType;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// What registry tags mean to the cluster's Compose projects, like the image list of a single engine. A cluster has one such resource.
///
/// @param tags the least recently changed first
public record ImageTags(List<Entry> tags) {
    public static final ResourceType<ImageTags> KIND =
            new ResourceType<>(
                    "image-tags",
                    ImageTags.class,
                    ResourceAccess.of(ResourceAccess.Level.READ, ResourceAccess.Level.DEPLOY));
    public static final String NAME = "all";
    public static final ImageTags NONE = new ImageTags(List.of());

    private static final int MAX_TAGS = 500;
    private static final int MAX_OUTDATED = 8;

    /// @param digest empty if the image was removed, so that the next deployment pulls it
    /// @param pulledAt when a pull was last requested; the epoch if never
    /// @param outdated the digests that pulls have replaced, the latest first, with an empty one for an image without a digest.
    ///     Services with any other version keep it
    public record Entry(
            String name,
            String digest,
            List<Platform> platforms,
            Instant pulledAt,
            List<String> outdated) {
        public Entry {
            platforms = List.copyOf(platforms);
            outdated = outdated.stream().distinct().limit(MAX_OUTDATED).toList();
        }

        public boolean isPresent() {
            return !digest.isEmpty();
        }

        public boolean isDue(Duration interval, Instant now) {
            return now.isBefore(pulledAt) || !now.isBefore(pulledAt.plus(interval));
        }
    }

    public ImageTags {
        tags = List.copyOf(tags);
    }

    /// The entry of a tag, which has no digest if the tag is unknown.
    public Entry entry(String name) {
        return tags.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseGet(() -> new Entry(name, "", List.of(), Instant.EPOCH, List.of()));
    }

    public ImageTags with(Entry entry) {
        var all = new ArrayList<>(tags);
        all.removeIf(each -> each.name().equals(entry.name()));
        all.add(entry);
        return new ImageTags(all.subList(Math.max(0, all.size() - MAX_TAGS), all.size()));
    }
}
