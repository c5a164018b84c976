package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Follows docs/tutorial.md from top to bottom.
///
/// A block marked `file=NAME` is written to that file. In a block marked `console`, each line behind `$` runs in a shell
/// and must end with 0, or as its comment `# exit code N` says. Each line below it must be a line of its stdout or
/// stderr; `…` stands for any text, and the width of blanks does not count.
@Tag("full")
class TutorialIT {
    private static final List<String> NODES = List.of("manager1", "worker1", "worker2");

    private static final Pattern BLOCK = Pattern.compile("(?ms)^```([^\\n]*)\\n(.*?)^```$");
    private static final Pattern FILE = Pattern.compile("\\w+ file=(\\S+)");
    private static final Pattern EXIT_CODE = Pattern.compile("# exit code (\\d+)$");

    private sealed interface Step {}

    private record Write(String name, String text) implements Step {}

    /// @param shown the lines of output that the page shows
    private record Run(String line, int exitCode, List<String> shown) implements Step {
        /// A failing task runs for a moment, and one that has moved needs one to get connections.
        boolean mayBeRepeated() {
            return line.startsWith("belt why ") || line.matches("sh visit \\$\\(belt ip \\w+\\)");
        }
    }

    @Test
    void everyCommandDoesWhatThePageShows(@TempDir Path folder) throws Exception {
        List<Step> steps = steps(Files.readString(Operator.CLONE.resolve("docs/tutorial.md")));
        assertThat(steps)
                .hasAtLeastOneElementOfType(Write.class)
                .hasAtLeastOneElementOfType(Run.class);
        Needs.assumeMet();
        List.of("haproxy", "restic", "openssl").forEach(Needs::assumeProgram);
        Operator operator =
                new Operator(Operator.CLONE, folder)
                        .with(Map.of("PATH", Operator.CLONE + ":" + System.getenv("PATH")));
        try {
            for (Step step : steps) {
                switch (step) {
                    case Write(var name, var text) -> {
                        Files.createDirectories(folder.resolve(name).getParent());
                        operator.file(name, text);
                    }
                    case Run run -> check(operator, run);
                }
            }
            assertThat(folder.resolve(".belt/shop")).doesNotExist();
        } catch (AssertionError e) {
            System.err.println(operator.portrait(NODES));
            throw e;
        } finally {
            operator.belt("down", "-y", "--accept-risk", "data-loss");
        }
    }

    private static List<Step> steps(String page) {
        var steps = new ArrayList<Step>();
        for (Matcher block = BLOCK.matcher(page); block.find(); ) {
            Matcher file = FILE.matcher(block.group(1));
            if (file.matches()) {
                steps.add(new Write(file.group(1), block.group(2)));
            } else {
                assertThat(block.group(1)).as("the mark of %s", block.group()).isEqualTo("console");
                Arrays.stream(block.group(2).split("(?m)^\\$ "))
                        .filter(part -> !part.isEmpty())
                        .forEach(part -> steps.add(parse(part.lines().toList())));
            }
        }
        return steps;
    }

    private static Run parse(List<String> lines) {
        Matcher code = EXIT_CODE.matcher(lines.getFirst());
        return new Run(
                lines.getFirst(),
                code.find() ? Integer.parseInt(code.group(1)) : 0,
                lines.stream().skip(1).filter(line -> !line.strip().equals("…")).toList());
    }

    private static void check(Operator operator, Run run) throws InterruptedException {
        if (run.mayBeRepeated()) {
            Operator.await(run.line(), () -> difference(operator, run), String::isEmpty);
        } else {
            assertThat(difference(operator, run)).as(run.line()).isEmpty();
        }
    }

    /// Runs the command; empty if it does what the page says.
    private static String difference(Operator operator, Run run) {
        Operator.Result result;
        try {
            result = operator.run(List.of("bash", "-o", "pipefail", "-c", run.line()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
        String output = result.out() + result.err();
        List<String> printed = output.lines().map(TutorialIT::squeeze).toList();
        List<String> missing =
                run.shown().stream()
                        .filter(line ->
                                printed.stream().noneMatch(pattern(line).asMatchPredicate()))
                        .toList();
        return result.code() == run.exitCode() && missing.isEmpty()
                ? ""
                : "exit code %d, expected %d; missing lines %s in:%n%s"
                        .formatted(result.code(), run.exitCode(), missing, output);
    }

    private static Pattern pattern(String shown) {
        return Pattern.compile(
                Arrays.stream(squeeze(shown).split(" ?… ?", -1))
                        .map(Pattern::quote)
                        .collect(Collectors.joining(".*")));
    }

    private static String squeeze(String line) {
        return line.strip().replaceAll("\\s+", " ");
    }
}
