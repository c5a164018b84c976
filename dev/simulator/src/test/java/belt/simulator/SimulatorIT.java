package belt.simulator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The simulator works: a manager's process, nodes that really join, tasks that reach RUNNING. Performance is measured
/// by the benchmark.
@Tag("slow")
final class SimulatorIT {
    @Test
    @Timeout(120)
    void deploysOnSimulatedNodesAndCleansUp(@TempDir Path folder) throws Exception {
        String printed =
                simulate(
                        folder,
                        "--agents",
                        "20",
                        "--tasks",
                        "200",
                        "--warmups",
                        "0",
                        "--rounds",
                        "1",
                        "--idle",
                        "0");
        assertThat(printed)
                .contains("| cold |", "| warm |", "its removal |")
                .doesNotContain("Infinity");
        assertThat(printed).contains("log bytes per task and manager");
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    @Timeout(120)
    @Tag("full")
    void measuresJoiningAndCleansUp(@TempDir Path folder) throws Exception {
        assertThat(simulate(folder, "--joining", "--agents", "20"))
                .contains("| 1-20 |", "joins a second from node 1 on", "the nodes are listed, ms")
                .doesNotContain("Infinity");
        assertThat(folder).isEmptyDirectory();
    }

    /// The build continues without a cache if its training fails.
    @Test
    void theBundleHasItsAotCache() throws IOException {
        assertThat(beltd().resolveSibling("../lib/beltd.aot")).isNotEmptyFile();
    }

    private static String simulate(Path folder, String... options)
            throws IOException, InterruptedException, SimulationFailed {
        var words = new ArrayList<>(List.of(options));
        words.addAll(List.of("--dir", folder.toString()));
        var text = new ByteArrayOutputStream();
        Simulator.run(
                Options.parse(words, beltd()), new PrintStream(text, true, StandardCharsets.UTF_8));
        return text.toString(StandardCharsets.UTF_8);
    }

    private static Path beltd() throws IOException {
        Path stage = Path.of(System.getProperty("belt.stage", "missing"));
        Optional<Path> built = findBeltd(stage);
        assumeTrue(
                built.isPresent(),
                "there is no node bundle in " + stage + ": build it with dev/build .");
        return built.orElseThrow();
    }

    private static Optional<Path> findBeltd(Path stage) throws IOException {
        if (!Files.isDirectory(stage)) {
            return Optional.empty();
        }
        try (var bundles = Files.list(stage)) {
            return bundles.map(each -> each.resolve("bin").resolve("beltd"))
                    .filter(Files::isExecutable)
                    .findFirst();
        }
    }
}
