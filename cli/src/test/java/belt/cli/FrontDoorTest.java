package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.command.Tree;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What `belt help` shows, and that nothing is out of its reach.
class FrontDoorTest {
    @TempDir private Path folder;
    private final Tree tree = Belt.tree();

    private List<String> entries(String... words) {
        var run = new BeltRun(folder);
        run.belt(0, words);
        return run.out
                .lines()
                .filter(line -> line.startsWith("  "))
                .map(line -> line.strip().replaceFirst("  .*", ""))
                .toList();
    }

    @Test
    void theFirstPageHasAtMostTwentyFiveCommandsAndBeginsWithUp() {
        assertThat(entries("help"))
                .hasSizeLessThanOrEqualTo(25)
                .startsWith("up")
                .allMatch(word -> tree.find(word).isPresent() || tree.isGroup(word));
    }

    @Test
    void eachCommandIsEitherRecommendedOrKeptForCompatibility() {
        var listed = new ArrayList<>(entries("help", "commands"));
        listed.addAll(entries("help", "compat"));
        assertThat(listed)
                .containsExactlyInAnyOrderElementsOf(
                        tree.names().stream()
                                .filter(name -> !tree.find(name).orElseThrow().spec().hidden())
                                .toList());
    }
}
