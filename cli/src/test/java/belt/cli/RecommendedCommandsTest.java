package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.command.Command;
import belt.cli.command.Globals;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.command.Tree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/// Every command that a message, a help page or a doc names exists, with the options that stand behind it.
class RecommendedCommandsTest {
    /// The words that follow `belt` in a sentence about the program: inflected verbs, adverbs and a few others.
    private static final Pattern PROSE =
            Pattern.compile(
                    "[a-z-]+(s|ed|ly)|again|already|also|and|before|by|can|cannot|command|could|did"
                            + "|first|for|forget|found|from|had|have|here|in|installation|itself|last|made|may|must|never|no|on|or"
                            + "|package|ran|ready|release|share|should|stand|still|task|that|then|to|vni|which|will|with|without|would|wrote");

    private static final Pattern MARKDOWN_CODE = Pattern.compile("(?s)```.*?```|`[^`]*`");

    private static final Pattern LITERAL = Pattern.compile("\"((?:[^\"\\\\\\n]|\\\\.)*)\"");
    private static final Pattern JOINT = Pattern.compile("\"\\s*\\+\\s*\"");
    private static final Pattern COMMENT = Pattern.compile("(?m)^\\s*//.*$");

    /// `belt` as a word of its own, and what follows up to the end of the sentence, the quotation or the line.
    private static final Pattern NAMED =
            Pattern.compile("(?<![\\w./-])belt ([a-z][a-z-]*)([^`\"\\n;|#&]*)");

    private static final Pattern OPTION = Pattern.compile("(?<=\\s)--?[a-z][a-z-]*");

    private static final Tree TREE = Belt.tree();

    @TempDir private Path folder;

    @TestFactory
    Stream<DynamicTest> whatIsNamedExists() throws IOException {
        Path root = Path.of("..").toAbsolutePath().normalize();
        List<Path> files =
                CheckoutFiles.list(root).stream()
                        .filter(file -> isRead(root.relativize(file).toString()))
                        .toList();
        assertThat(files).hasSizeGreaterThan(300);
        return files.stream()
                .map(file ->
                        DynamicTest.dynamicTest(
                                root.relativize(file).toString(),
                                () -> assertThat(mistakes(text(file))).isEmpty()));
    }

    private static boolean isRead(String file) {
        boolean ours =
                file.endsWith(".java") && file.contains("src/main/java")
                        || file.endsWith(".txt") && file.contains("src/main/resources")
                        || file.endsWith(".md");
        return ours
                && !file.startsWith("docs/adr") // what was decided then
                && !file.startsWith("docs/benchmarks"); // wrong words are measured there, too
    }

    private static String text(Path file) {
        try {
            String text = Files.readString(file);
            if (file.toString().endsWith(".md")) {
                return MARKDOWN_CODE
                        .matcher(text)
                        .results()
                        .map(m -> m.group())
                        .collect(Collectors.joining("\n"));
            }
            if (!file.toString().endsWith(".java")) {
                return text;
            }
            String code = JOINT.matcher(COMMENT.matcher(text).replaceAll("")).replaceAll("");
            return LITERAL.matcher(code)
                    .results()
                    .map(m -> m.group(1))
                    .collect(Collectors.joining("\n"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> mistakes(String text) {
        var mistakes = new ArrayList<String>();
        Matcher named = NAMED.matcher(text);
        while (named.find()) {
            String first = named.group(1);
            String rest = named.group(2);
            String second = rest.strip().split("[^a-z-]", 2)[0];
            boolean follows = rest.startsWith(" ") && !second.isEmpty();
            Command command =
                    TREE.find(first + " " + second).or(() -> TREE.find(first)).orElse(null);
            if (command != null) {
                unknownOptions(command.spec(), rest)
                        .forEach(option -> mistakes.add(named.group() + ": no option " + option));
            } else if (TREE.isGroup(first)
                    ? follows && !PROSE.matcher(second).matches()
                    : !PROSE.matcher(first).matches()) {
                mistakes.add(named.group() + ": no such command");
            }
        }
        return mistakes;
    }

    private static List<String> unknownOptions(Spec spec, String words) {
        if (spec.reach() != Spec.Reach.ALL) {
            return List.of(); // what follows may be another program's
        }
        var known = new HashSet<String>();
        Stream.<Opt<?>>concat(spec.options().stream(), Globals.ACCEPTED.stream())
                .forEach(option -> known.addAll(option.names()));
        String own = words.split("[:,.)](\\s|$)| belt ", 2)[0];
        return OPTION.matcher(own)
                .results()
                .map(found -> found.group())
                .filter(option -> option.startsWith("--") && !known.contains(option))
                .toList();
    }

    @Test
    void helpOpensEveryPageThatIsNamed() throws IOException {
        Path root = Path.of("..").toAbsolutePath().normalize();
        Pattern named = Pattern.compile("belt help ([a-z][a-z0-9.-]*[a-z0-9])");
        var run = new BeltRun(folder);
        assertThat(
                        CheckoutFiles.list(root).stream()
                                .filter(file -> isRead(root.relativize(file).toString()))
                                .flatMap(file -> named.matcher(text(file)).results())
                                .map(match -> match.group(1))
                                .distinct())
                .contains("belt.yaml", "compose", "https")
                .allSatisfy(topic -> run.belt(0, "help", topic));
    }

    /// Examples are read as they are typed, arguments and all.
    @Test
    void examplesAreCommandLines() {
        var run = new BeltRun(folder);
        int read = 0;
        for (String name : TREE.names()) {
            for (Spec.Example example : TREE.find(name).orElseThrow().spec().examples()) {
                if (example.line().matches("belt [^|$]*")) {
                    String withoutRedirection = example.line().replaceFirst(" > \\S+$", "");
                    var words = new ArrayList<>(ShellSplit.words(withoutRedirection));
                    words.set(0, "--explain");
                    run.belt(0, words.toArray(String[]::new));
                    assertThat(run.out).startsWith("command    belt ");
                    read++;
                }
            }
        }
        assertThat(read).isGreaterThan(100);
    }
}
