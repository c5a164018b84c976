package belt.control.image;

import static org.assertj.core.api.Assertions.assertThat;

import belt.control.Specs;
import belt.model.Platform;
import belt.model.ServiceSpec;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ImagePlatformsTest {
    /// Each image is named after its architecture.
    private final ImagePlatforms platforms =
            new ImagePlatforms(image -> Optional.of(image.repository()));

    private final ServiceSpec unresolved =
            Specs.withImage(Specs.replicated("web", 1), "belt.internal/arm64:1");
    private final ServiceSpec stored = platforms.forCreation(unresolved);

    private static List<String> architectures(ServiceSpec spec) {
        return spec.task().placement().platforms().stream().map(Platform::architecture).toList();
    }

    @Test
    void thePlatformFollowsTheImage() {
        assertThat(architectures(stored)).containsExactly("arm64");
        assertThat(
                        architectures(
                                platforms.forUpdate(
                                        stored, Specs.withImage(stored, "belt.internal/amd64:1"))))
                .containsExactly("amd64");
        assertThat(architectures(platforms.forUpdate(stored, Specs.withImage(stored, "nginx"))))
                .isEmpty();
    }

    @Test
    void aNewLeaderThatKnowsNoImagesKeepsThePlatform() {
        assertThat(new ImagePlatforms(_ -> Optional.empty()).forUpdate(stored, unresolved))
                .isEqualTo(stored);
    }

    @Test
    void aServiceFromAnEarlierVersionIsUnchangedUntilItsImageChanges() {
        assertThat(platforms.forUpdate(unresolved, unresolved)).isEqualTo(unresolved);
        assertThat(
                        architectures(
                                platforms.forUpdate(
                                        unresolved,
                                        Specs.withImage(unresolved, "belt.internal/arm64:2"))))
                .containsExactly("arm64");
    }
}
