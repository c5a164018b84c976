package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// Code, help and errors use the words of the field.
class FieldWordsTest {
    private static final Path ROOT = Path.of("..");

    private static final Map<Pattern, String> BETTER =
            Map.of(
                    Pattern.compile("(?i)\\blong changes?\\b"), "operation",
                    Pattern.compile("the look at it"), "detach",
                    Pattern.compile("(?:cluster's|leader's|its|own) figures"), "metrics",
                    Pattern.compile("(?<![-\\w])[Gg]o(?:es)? on\\b"), "continue",
                    Pattern.compile(
                                    "final \\S+ (?:LONGEST|MOST|LARGEST|SHORTEST|LEAST|USUAL|LOOK|PATIENCE)(?:_\\w+)? ="),
                            "MAX_…, MIN_…, DEFAULT_…, …_INTERVAL or …_TIMEOUT");

    @Test
    void noSourceHasAnotherWord() throws IOException {
        List<Path> sources =
                CheckoutFiles.list(ROOT).stream()
                        .filter(each ->
                                each.toString().contains("/src/main/java/")
                                        && each.toString().endsWith(".java"))
                        .toList();
        assertThat(sources).hasSizeGreaterThan(300);
        var found = new ArrayList<String>();
        for (Path source : sources) {
            String text = Files.readString(source);
            BETTER.forEach((word, better) ->
                    word.matcher(text)
                            .results()
                            .forEach(match ->
                                    found.add(
                                            source.getFileName()
                                                    + ": '"
                                                    + match.group()
                                                    + "': write "
                                                    + better)));
        }
        assertThat(found).isEmpty();
    }
}
