package belt.agent.image;

import belt.engine.EngineImages;
import belt.model.image.ClusterImage;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Finds the images that nothing on a node uses.
final class UnusedImages {
    private UnusedImages() {}

    /// An image in the engine, in the store, or in both.
    ///
    /// @param inEngine null if it is in the store only
    record Unused(String id, Instant since, EngineImages.@Nullable Listed inEngine) {}

    /// @param needed ids of the images of specs and containers
    /// @return the oldest first
    static List<Unused> of(
            List<EngineImages.Listed> engine, List<ImageStore.Stored> store, Set<String> needed) {
        var unused = new HashMap<String, Unused>();
        store.forEach(image ->
                unused.put(image.digest(), new Unused(image.digest(), image.added(), null)));
        Set<String> parents =
                engine.stream().map(EngineImages.Listed::parent).collect(Collectors.toSet());
        for (EngineImages.Listed image : engine) {
            if (!parents.contains(image.id())
                    && image.tags().stream()
                            .flatMap(tag -> ClusterImage.findDigest(tag).stream())
                            .noneMatch(needed::contains)) {
                Unused stored = unused.get(image.id());
                unused.put(
                        image.id(),
                        new Unused(
                                image.id(),
                                stored == null ? image.created() : stored.since(),
                                image));
            }
        }
        unused.keySet().removeAll(needed);
        return unused.values().stream()
                .sorted(Comparator.comparing(Unused::since).thenComparing(Unused::id))
                .toList();
    }
}
