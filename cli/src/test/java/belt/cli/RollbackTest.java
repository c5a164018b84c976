package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A create that is undone leaves nothing at its provider, unless something else is there.
@Tag("full")
class RollbackTest {
    @TempDir private Path folder;

    @Test
    void theLastMachineTakesWhatWasMadeBesideIt() {
        var run = new BeltRun(folder);
        Instant begun = Instant.now();
        run.clock = // 1000 times faster: recent requests are polled until listings are settled
                () -> begun.plus(Duration.between(begun, Instant.now()).multipliedBy(1000));
        Path atProvider = folder.resolve(".belt/demo/fake");
        run.belt(0, "cluster", "new", "--driver", "fake", "--define", "most=2", "demo");
        run.belt(0, "use", "demo");
        run.belt(0, "create", "512mb", "one", "--bare");
        run.belt(10, "create", "512mb", "web[1:2]", "--bare");
        run.belt(0, "rollback", "-y", "--accept-risk", "data-loss");
        assertThat(atProvider.resolve("one")).exists();
        run.belt(0, "rm", "one", "-y", "--accept-risk", "data-loss");
        assertThat(atProvider).doesNotExist();
        run.belt(10, "create", "512mb", "web[1:3]", "--bare", "--on-failure", "rollback");
        assertThat(atProvider).doesNotExist();
        run.belt(10, "create", "512mb", "web[1:3]", "--bare");
        run.belt(10, "cluster", "rm", "demo", "-y");
        assertThat(run.err).contains("an interrupted create operation in cluster demo");
        run.belt(0, "rollback", "-y", "--accept-risk", "data-loss");
        run.belt(0, "cluster", "rm", "demo", "-y");
        assertThat(folder.resolve(".belt")).doesNotExist();
    }

    @Test
    void aCreateThatFailsDuringThePromptKeepsTheCluster() {
        var run = new BeltRun(folder);
        run.belt(0, "cluster", "new", "--driver", "fake", "--define", "most=2", "demo");
        run.belt(0, "use", "demo");
        run.confirmAfter(
                () -> new BeltRun(folder).belt(10, "create", "512mb", "web[1:3]", "--bare"));

        run.belt(10, "cluster", "rm", "demo");

        assertThat(run.err).contains("[y/N]", "an interrupted create operation in cluster demo");
        assertThat(folder.resolve(".belt/demo/journal.jsonl")).isNotEmptyFile();
    }
}
