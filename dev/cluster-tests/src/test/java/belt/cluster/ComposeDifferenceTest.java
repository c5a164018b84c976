package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class ComposeDifferenceTest {
    @Test
    void theGuidePrintsExactlyTheAllowedDifferences() throws IOException {
        String guide = Files.readString(Operator.CLONE.resolve("docs/guides/compose.md"));
        String section =
                guide.split("\n## Differences from Docker Compose\n", 2)[1].split("\n#", 2)[0];

        assertThat(section.replace("\n  ", " ").lines().filter(line -> line.startsWith("* ")))
                .containsExactlyElementsOf(
                        Arrays.stream(ComposeDifference.values())
                                .map(entry -> "* " + entry.sentence())
                                .toList());
    }
}
