package belt.model.state;

import belt.model.Platform;
import belt.model.ResourceAccess;
import belt.model.ResourceType;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// What registry tags mean to each Compose project. A cluster has one such resource.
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
            String project,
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

    public Optional<Entry> find(String project, String name) {
        return tags.stream()
                .filter(each -> each.project().equals(project) && each.name().equals(name))
                .findFirst();
    }

    /// The project's entry, which has no digest if the tag is unknown. A project without one may have been renamed, so it inherits the
    /// image that another project recorded last. An inherited entry outdates nothing.
    public Entry entry(String project, String name) {
        return find(project, name).orElseGet(() -> inherited(project, name));
    }

    private Entry inherited(String project, String name) {
        for (Entry other : tags.reversed()) {
            if (other.name().equals(name)) {
                return new Entry(
                        project,
                        name,
                        other.digest(),
                        other.platforms(),
                        other.pulledAt(),
                        List.of());
            }
        }
        return new Entry(project, name, "", List.of(), Instant.EPOCH, List.of());
    }

    public ImageTags with(Entry entry) {
        var all = new ArrayList<>(tags);
        find(entry.project(), entry.name()).ifPresent(all::remove);
        all.add(entry);
        return new ImageTags(all.subList(Math.max(0, all.size() - MAX_TAGS), all.size()));
    }
}
