package belt.cli.term;

import static org.assertj.core.api.Assertions.assertThat;

import belt.operations.Progress;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ProgressTest {
    private static final Instant NOW = Instant.parse("2026-05-04T10:00:04Z");

    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    private volatile Instant now = NOW;

    private Io io(boolean terminal, Map<String, String> env) {
        return new Io(
                InputStream.nullInputStream(),
                new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                new Terminals(terminal, terminal, terminal),
                env,
                Path.of("/"),
                Path.of("/"),
                () -> now,
                () -> 60);
    }

    private String shown() {
        return err.toString(StandardCharsets.UTF_8);
    }

    private static void play(Progress progress) {
        try (progress) {
            progress.expect(2);
            progress.state("web1", "waiting for port 22");
            progress.state("web1", "waiting for port 22");
            progress.done("web1", "joined");
            progress.failed("web2", "no route to host");
        }
    }

    @Test
    void printsALinePerChangeWithTheTimeInAPipe() {
        play(ProgressDisplay.of(io(false, Map.of()), "auto", 0, false, "up"));
        assertThat(shown())
                .isEqualTo(
                        """
                        10:00:04 web1 waiting for port 22
                        10:00:04 web1 joined (1 of 2)
                        10:00:04 web2 failed: no route to host (2 of 2)
                        """);
    }

    @Test
    void countsEachStageAnew() {
        try (var progress = ProgressDisplay.of(io(false, Map.of()), "plain", 0, false, "up")) {
            progress.done("web1", "made");
            progress.expect(3);
            progress.done("web1", "node is ready");
            progress.expect(2);
            progress.done("web1", "joined");
            progress.failed("web2", "no route to host");
            progress.done("web", "converged");
        }
        assertThat(shown())
                .isEqualTo(
                        """
                        10:00:04 web1 made
                        10:00:04 web1 node is ready (1 of 3)
                        10:00:04 web1 joined (1 of 2)
                        10:00:04 web2 failed: no route to host (2 of 2)
                        10:00:04 web converged
                        """);
    }

    @Test
    void scrollsFinishedNodesAwayAboveOnATerminal() {
        play(ProgressDisplay.of(io(true, Map.of("TERM", "xterm")), "auto", 0, false, "up"));
        assertThat(shown())
                .contains("✓ web1         joined")
                .contains("✗ web2         no route to host")
                .endsWith("s\n");
    }

    @Test
    void isPlainInContinuousIntegrationAndOnDumbTerminals() {
        play(ProgressDisplay.of(io(true, Map.of("CI", "true")), "auto", 0, false, "up"));
        play(ProgressDisplay.of(io(true, Map.of("TERM", "dumb")), "auto", 0, false, "up"));
        assertThat(shown()).doesNotContain("\u001b");
    }

    @Test
    void givesProgramsAnEventALine() {
        play(ProgressDisplay.of(io(false, Map.of()), "json", 0, false, "up"));
        assertThat(shown())
                .startsWith(
                        "{\"op\":\"up\",\"node\":\"web1\",\"step\":\"waiting for port 22\",\"state\":\"running\","
                                + "\"at\":\"2026-05-04T10:00:04Z\"}\n");
    }

    @Test
    void isSilentWhenQuiet() {
        play(ProgressDisplay.of(io(true, Map.of()), "auto", -1, false, "up"));
        assertThat(shown()).isEmpty();
    }

    @Test
    void stepsGetLinesOnlyWithVerbose() {
        for (int verbosity = 0; verbosity < 2; verbosity++) {
            try (var progress =
                    ProgressDisplay.of(io(false, Map.of()), "plain", verbosity, false, "up")) {
                progress.state("node1", "setting up");
                progress.step("node1", "write file " + verbosity);
            }
        }
        assertThat(shown())
                .contains("node1 setting up", "write file 1")
                .doesNotContain("write file 0");
    }

    private void joinAQuarter(Progress progress) {
        progress.expect(3000);
        for (int i = 1; i <= 3000; i++) {
            progress.state("w" + i, "joining");
        }
        for (int i = 1; i <= 748; i++) {
            progress.done("w" + i, "joined");
        }
        progress.failed("w749", "no route to host");
        progress.failed("w750", "no route to host");
        now = NOW.plusSeconds(120);
    }

    @Test
    void summarizesALargeStageInAPipe() {
        try (var progress = new PlainProgress(io(false, Map.of()), false)) {
            joinAQuarter(progress);
            progress.remind();
            progress.failed("w751", "interrupted");
        }
        assertThat(shown().lines())
                .containsExactly(
                        "10:02:04 joining (2250): w[751:3000]",
                        "10:02:04 w[1:748] joined",
                        "10:02:04 w[749:750] failed: no route to host",
                        "10:02:04 [#####---------------] 750 of 3000, about 6m left",
                        "10:02:04 w751 failed: interrupted",
                        "10:02:04 [#####---------------] 751 of 3000, about 6m left");
    }

    @Test
    void drawsABarForALargeStageOnATerminal() {
        try (var progress = new LiveProgress(io(true, Map.of()), false, false)) {
            joinAQuarter(progress);
            progress.redraw();
        }
        assertThat(shown())
                .contains(
                        "joining (2250): w[751:3000]",
                        "750 of 3000, about 6m left",
                        "✓ w[1:748] joined",
                        "✗ w[749:750] no route to host");
    }

    @Test
    void keepsALinePerNodeWithVerbose() {
        try (var progress = new PlainProgress(io(false, Map.of()), true)) {
            joinAQuarter(progress);
        }
        assertThat(shown()).contains("w748 joined (748 of 3000)", "w3000 joining");
    }
}
