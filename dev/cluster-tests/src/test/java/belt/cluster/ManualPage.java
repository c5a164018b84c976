package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Executes the code blocks of a page of the manual, section by section.
///
/// A block marked `file=NAME` is written to that file. In a `console` block, each line after `$` runs in a shell and must exit with 0,
/// or with the code in its comment `# exit code N`. The lines below a command must appear in its stdout or stderr, where `…` matches any
/// text and spacing is ignored. The command of a `crontab` block runs once. Any other block fails the test.
final class ManualPage {
    private static final Pattern HEADING_OR_BLOCK =
            Pattern.compile(
                    "(?ms)^#+ (?<heading>[^\\n]+)$|^```(?<mark>[^\\n]*)\\n(?<text>.*?)^```$");
    private static final Pattern FILE = Pattern.compile("\\w+ file=(\\S+)");
    private static final Pattern EXIT_CODE = Pattern.compile("# exit code (\\d+)$");

    private sealed interface Step {}

    private record Write(String name, String text) implements Step {}

    /// @param shown the lines of output that the page shows
    private record Run(String line, int exitCode, List<String> shown) implements Step {}

    private final Map<String, List<Step>> remaining = new LinkedHashMap<>();
    private final Map<String, String> substitutions = new LinkedHashMap<>();
    private final Pattern retried;

    /// @param path relative to the repository
    /// @param retried matches the read-only commands that are repeated until they print what the page shows
    ManualPage(String path, String retried) throws IOException {
        this.retried = Pattern.compile(retried);
        String heading = "";
        Matcher found = HEADING_OR_BLOCK.matcher(Files.readString(Operator.CLONE.resolve(path)));
        while (found.find()) {
            if (found.group("heading") != null) {
                heading = found.group("heading");
            } else {
                remaining
                        .computeIfAbsent(heading, _ -> new ArrayList<>())
                        .addAll(steps(found.group("mark"), found.group("text")));
            }
        }
        assertThat(remaining).as("code blocks in %s", path).isNotEmpty();
    }

    /// Replaces an example value, such as an address, in the commands, output and files that follow.
    void substitute(String example, String actual) {
        substitutions.put(example, actual);
    }

    /// The headings of the sections whose code blocks have not been executed, in page order.
    List<String> remainingSections() {
        return List.copyOf(remaining.keySet());
    }

    /// Executes the code blocks between this heading and the next.
    void follow(Terminal sh, String heading) throws IOException, InterruptedException {
        assertThat(remainingSections()).contains(heading);
        for (Step step : Objects.requireNonNull(remaining.remove(heading))) {
            switch (step) {
                case Write(var name, var text) -> {
                    Files.createDirectories(sh.operator().folder().resolve(name).getParent());
                    sh.operator().file(name, substituted(text));
                }
                case Run run when retried.matcher(run.line()).matches() ->
                        Operator.await(run.line(), () -> difference(sh, run), String::isEmpty);
                case Run run -> assertThat(difference(sh, run)).as("%s", run.line()).isEmpty();
            }
        }
    }

    private String substituted(String text) {
        String result = text;
        for (var each : substitutions.entrySet()) {
            result = result.replace(each.getKey(), each.getValue());
        }
        return result;
    }

    private static List<Step> steps(String mark, String text) {
        Matcher file = FILE.matcher(mark);
        if (file.matches()) {
            return List.of(new Write(file.group(1), text));
        }
        if (mark.equals("crontab")) {
            return List.of(new Run(text.replaceFirst("(\\S+ +){5}", ""), 0, List.of()));
        }
        assertThat(mark).as("the mark of %s", text).isEqualTo("console");
        return Arrays.stream(text.split("(?m)^\\$ "))
                .filter(part -> !part.isEmpty())
                .<Step>map(part -> parse(part.lines().toList()))
                .toList();
    }

    private static Run parse(List<String> lines) {
        Matcher code = EXIT_CODE.matcher(lines.getFirst());
        return new Run(
                lines.getFirst(),
                code.find() ? Integer.parseInt(code.group(1)) : 0,
                lines.stream().skip(1).filter(line -> !line.strip().equals("…")).toList());
    }

    /// Runs the command and describes how its result differs from the page; empty if they match.
    private String difference(Terminal sh, Run run) {
        Operator.Result result = sh.run(substituted(run.line()));
        String output = result.out() + result.err();
        System.out.printf("$ %s%n%s", run.line(), output);
        List<String> printed = output.lines().map(ManualPage::squeeze).toList();
        List<String> missing =
                run.shown().stream()
                        .map(this::substituted)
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
