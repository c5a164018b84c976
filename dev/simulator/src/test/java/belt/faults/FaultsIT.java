package belt.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Runs the tool as a developer does, since it needs namespaces of its own.
@Tag("slow")
final class FaultsIT {
    @Test
    void nothingAcknowledgedIsLost() throws Exception {
        run(2);
    }

    @Test
    @Tag("full")
    @Timeout(1200)
    void nothingAcknowledgedIsLostInTenSchedules() throws Exception {
        run(10);
    }

    private static void run(int seeds) throws Exception {
        Path tool = Path.of(System.getProperty("belt.faults", "missing")).toRealPath();
        Process process =
                new ProcessBuilder(
                                tool.toString(),
                                "--seeds",
                                Integer.toString(seeds),
                                "--seconds",
                                "4")
                        .redirectErrorStream(true)
                        .start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(said).isZero();
        assertThat(said.lines()).filteredOn(line -> line.endsWith("nothing lost")).hasSize(seeds);
        assertThat(said).doesNotContain(" 0 changes acknowledged");
    }
}
