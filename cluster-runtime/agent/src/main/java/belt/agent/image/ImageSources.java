package belt.agent.image;

import belt.core.Deadline;
import belt.core.Secret;
import belt.engine.EngineImages;
import belt.model.image.ClusterImage;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Decides whether an image of the engine can be fetched or built again. For one thread.
final class ImageSources {
    private static final Duration RETRY_INTERVAL = Duration.ofMinutes(10);
    private static final Pattern NAMES_REGISTRY = Pattern.compile("([^/]*[.:][^/]*|localhost)/.*");

    /// See {@link EngineImages#isInRegistry}.
    interface Registries {
        boolean has(String reference, @Nullable Secret login) throws InterruptedException;
    }

    private final ImageOrigins origins;
    private final Registries registries;

    /// When to ask again for the references that were not confirmed.
    private final Map<String, Deadline> unconfirmed = new HashMap<>();

    ImageSources(ImageOrigins origins, Registries registries) {
        this.origins = origins;
        this.registries = registries;
    }

    /// Each of the image's names needs a source, since a name that was given by hand cannot be pulled.
    ///
    /// @param stored whether belt's image store has it
    boolean isReplaceable(EngineImages.Listed image, boolean stored) throws InterruptedException {
        Optional<ImageOrigins.Origin> origin = origins.find(image.id());
        boolean fromCluster =
                stored
                        || origin.equals(Optional.of(ImageOrigins.Origin.BUILD))
                        || image.tags().stream()
                                .anyMatch(tag -> ClusterImage.findDigest(tag).isPresent());
        List<String> names = image.tags().isEmpty() ? image.digests() : image.tags();
        if (names.isEmpty()) {
            return fromCluster
                    || (origin.isPresent()
                            && isInRegistry(origin.get().repository() + "@" + image.id(), true));
        }
        for (String name : names) {
            boolean hasSource =
                    ClusterImage.find(name).isPresent()
                            ? fromCluster
                            : isInRepository(image, ImageOrigins.repository(name), origin);
            if (!hasSource) {
                return false;
            }
        }
        return true;
    }

    private boolean isInRepository(
            EngineImages.Listed image, String repository, Optional<ImageOrigins.Origin> origin)
            throws InterruptedException {
        boolean pulledByBelt =
                origin.filter(each -> each.repository().equals(repository)).isPresent();
        for (String reference : image.digests()) {
            // The containerd store lists the id as a digest of every named image.
            boolean pulled = pulledByBelt || !reference.endsWith("@" + image.id());
            if (reference.startsWith(repository + "@") && isInRegistry(reference, pulled)) {
                return true;
            }
        }
        return false;
    }

    /// @param pulled whether the image is known to have been in that repository. Other names are not disclosed to the default registry
    private boolean isInRegistry(String reference, boolean pulled) throws InterruptedException {
        unconfirmed.values().removeIf(Deadline::passed);
        if (unconfirmed.containsKey(reference)
                || (!pulled && !NAMES_REGISTRY.matcher(reference).matches())) {
            return false;
        }
        boolean present = registries.has(reference, origins.login(reference));
        if (!present) {
            unconfirmed.put(reference, Deadline.in(RETRY_INTERVAL));
        }
        return present;
    }
}
