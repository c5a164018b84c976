package belt.agent.image;

import static org.assertj.core.api.Assertions.assertThat;

import belt.engine.EngineImages;
import belt.model.ImageSummary;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class UnusedImagesTest {
    private static EngineImages.Listed listed(
            String id, String parent, String tag, String digest, int second) {
        return new EngineImages.Listed(
                id,
                parent,
                tag.isEmpty() ? List.of() : List.of(tag),
                digest.isEmpty() ? List.of() : List.of(digest),
                Instant.ofEpochSecond(second));
    }

    private static ImageStore.Stored stored(String id, int second) {
        return new ImageStore.Stored(
                new ImageSummary(id, List.of(), "amd64", 1),
                List.of(),
                Instant.ofEpochSecond(second));
    }

    @Test
    void listsUnusedImagesTheOldestFirst() {
        var engine =
                List.of(
                        listed("pulled", "", "nginx:1", "nginx@sha256:1", 3),
                        listed("manifest", "", "belt.internal/web:" + "a".repeat(64), "", 1),
                        listed("base", "", "debian:12", "debian@sha256:2", 1),
                        listed("stage", "base", "", "", 2),
                        listed("built", "", "belt.internal/web:1", "", 1),
                        listed("needed", "", "belt.internal/web:2", "", 1));
        var store = List.of(stored("built", 5), stored("needed", 1), stored("pushed", 4));
        assertThat(UnusedImages.of(engine, store, Set.of("needed", "sha256:" + "a".repeat(64))))
                .extracting(UnusedImages.Unused::id)
                .containsExactly("stage", "pulled", "pushed", "built");
    }
}
