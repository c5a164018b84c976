package belt.agent.volume;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.Deadline;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BindHistoryTest {
    @Test
    void aPathCountsAfterItsContainerAndARestartUntilItIsEmptied(@TempDir Path folder)
            throws Exception {
        Path file = folder.resolve("history");
        Path data = Files.createDirectory(folder.resolve("data"));
        assertThat(new BindHistory(file).update(Set.of(data.toString(), "/var/run/docker.sock")))
                .containsExactly(data.toString());

        Path row = Files.writeString(data.resolve("row"), "1");
        var restarted = new BindHistory(file);
        assertThat(restarted.update(Set.of())).containsExactly(data.toString());

        Files.delete(row);
        assertThat(
                        Deadline.in(Duration.ofSeconds(30))
                                .await(
                                        Duration.ofMillis(10),
                                        () -> restarted.update(Set.of()).isEmpty()))
                .isTrue();

        Files.writeString(row, "its disk is mounted again");
        assertThat(restarted.update(Set.of())).containsExactly(data.toString());
    }
}
