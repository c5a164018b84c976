package belt.operations.applications.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyExposureTest {
    @TempDir private Path project;

    @ParameterizedTest
    @CsvSource({
        "'',1",
        "*.log,1",
        ".belt.bak,1",
        ".belt;!**/*.pem,1",
        "*;!.belt,1",
        ".belt/,0",
        "**/.belt,0",
        ".belt/*,0",
        "*;!src,0"
    })
    void appliesDockersRules(String lines, int exposures) throws IOException {
        Files.writeString(project.resolve(".dockerignore"), lines.replace(';', '\n'));
        assertFixes(project.resolve(".belt"), exposures);
    }

    @Test
    void checksOuterContextsAndTheIgnoreFilesOfDockerfiles() throws IOException {
        Path keys = Files.createDirectories(project.resolve("deploy/.belt"));
        assertFixes(keys, 0);
        Files.createFile(project.resolve("Dockerfile"));
        assertFixes(keys, 1);
        Files.createFile(project.resolve("deploy/web.Dockerfile.dockerignore"));
        assertFixes(keys, 2);
    }

    private static void assertFixes(Path keys, int exposures) throws IOException {
        assertThat(KeyExposure.list(keys)).hasSize(exposures);
        for (KeyExposure exposure : KeyExposure.list(keys)) {
            exposure.fix();
        }
        assertThat(KeyExposure.list(keys)).isEmpty();
    }
}
