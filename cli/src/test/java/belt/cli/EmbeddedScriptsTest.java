package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Multi-line shell scripts belong in resource files, where `dev/shellcheck` checks them. Java may join two commands.
class EmbeddedScriptsTest {
    private static final Pattern TOKEN =
            Pattern.compile(
                    "(?s)//[^\n]*|'(?:\\\\.|[^'])'|\"\"\"\n(.*?)\"\"\"|\"((?:[^\"\\\\]++|\\\\.)*+)\"|;");
    private static final Pattern SHELL =
            Pattern.compile(
                    "(?m)#!/|\\$\\(|\\$\\?|; (then|do)\\b|>/dev/null|>&2| && | \\|\\| |^\\s*(set -|export \\w+=|(echo|exec|cd|rm|mkdir|chmod|systemctl) \\S|fi$)");

    /// The literal text of each statement that has more than two lines and shell syntax.
    private static List<String> scripts(String source) {
        var found = new ArrayList<String>();
        var text = new StringBuilder();
        Matcher token = TOKEN.matcher(source);
        while (token.find()) {
            if (token.group(1) != null) {
                text.append(token.group(1));
            } else if (token.group(2) != null) {
                text.append(token.group(2).replaceAll("\\\\[^n]", "").replace("\\n", "\n"));
            } else if (token.group().equals(";")) {
                if (text.toString().strip().lines().filter(line -> !line.isBlank()).count() > 2
                        && SHELL.matcher(text).find()) {
                    found.add(text.toString());
                }
                text.setLength(0);
            }
        }
        return found;
    }

    @Test
    void detectsTextBlocksAndConcatenation() {
        assertThat(scripts("a = \"\"\"\n  cd /tmp\n  pwd\n  ls\n  \"\"\";")).hasSize(1);
        assertThat(scripts("a = \"set -e\\npwd\\n\" + b + \"ls\";")).hasSize(1);
        assertThat(scripts("a = \"cd /tmp && ls\"; b = \"three\\nplain\\nlines\";")).isEmpty();
    }

    @Test
    void mainCodeHasNoMultiLineScripts() throws IOException {
        var found = new ArrayList<String>();
        Matcher module =
                Pattern.compile("<module>(.*)</module>")
                        .matcher(Files.readString(Path.of("../pom.xml")));
        int checked = 0;
        while (module.find()) {
            Path sources = Path.of("..", module.group(1), "src/main/java");
            try (Stream<Path> files =
                    Files.isDirectory(sources) ? Files.walk(sources) : Stream.empty()) {
                for (Path file : files.filter(each -> each.toString().endsWith(".java")).toList()) {
                    checked++;
                    scripts(Files.readString(file))
                            .forEach(script -> found.add(file + ": " + script));
                }
            }
        }
        assertThat(checked).isPositive();
        assertThat(found)
                .as("scripts to move to resource files and load with ShellScript")
                .isEmpty();
    }
}
