package belt.agent.image;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.Secret;
import belt.engine.EngineImages;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImageSourcesTest {
    private static final String ID = "sha256:" + "1".repeat(64);

    enum RegistryAnswer {
        PRESENT,
        LOGIN_REQUIRED,
        UNAVAILABLE
    }

    @TempDir private Path folder;

    @ParameterizedTest
    @CsvSource({
        "mine:1, , , PRESENT, false",
        ", , , PRESENT, false",
        "belt.internal/mine:1, , , PRESENT, false",
        "nginx:1, nginx@sha256:2, , PRESENT, true",
        "nginx:1, nginx@sha256:2, , LOGIN_REQUIRED, false",
        "nginx:1, nginx@sha256:2, , UNAVAILABLE, false",
        "renamed:1, nginx@sha256:2, , PRESENT, false",
        "mine:1, mine@ID, , PRESENT, false",
        "nginx:1, nginx@ID, docker.io/library/nginx:1, PRESENT, true",
        "renamed:1, renamed@ID, nginx:1, LOGIN_REQUIRED, false",
        "r.test:5000/a:1, r.test:5000/a@ID, , PRESENT, true",
        "r.test/a:1, r.test/a@ID, , LOGIN_REQUIRED, false",
        "r.test/a:1, r.test/a@ID, r.test/a, LOGIN_REQUIRED, true",
        ", , nginx:1, PRESENT, true"
    })
    void anImageNeedsASourceForItsName(
            @Nullable String tag,
            @Nullable String digest,
            @Nullable String pulledAs,
            RegistryAnswer answer,
            boolean replaceable)
            throws InterruptedException {
        var origins = new ImageOrigins(folder);
        if (pulledAs != null) {
            origins.pulled(ID, pulledAs, Secret.of("login"));
        }
        var image =
                new EngineImages.Listed(
                        ID,
                        "",
                        tag == null ? List.of() : List.of(tag),
                        digest == null ? List.of() : List.of(digest.replace("ID", ID)),
                        Instant.EPOCH);
        assertThat(
                        new ImageSources(
                                        origins,
                                        (_, login) ->
                                                answer == RegistryAnswer.PRESENT
                                                        || (answer == RegistryAnswer.LOGIN_REQUIRED
                                                                && login != null))
                                .isReplaceable(image, false))
                .isEqualTo(replaceable);
    }

    @Test
    void aBuildRecordsItsStepsButNotItsBase() {
        var origins = new ImageOrigins(folder);
        List.of(
                        "Step 1/2 : FROM mine",
                        " ---> 222222222222\n",
                        "Step 2/2 : RUN true",
                        " ---> 111111111111\n")
                .forEach(origins.buildRecorder());
        assertThat(origins.find(ID)).contains(ImageOrigins.Origin.BUILD);
        assertThat(origins.find("222222222222")).isEmpty();
    }
}
