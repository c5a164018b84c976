package belt.playbooks;

import static org.assertj.core.api.Assertions.assertThat;

import belt.playbooks.module.TextDiff;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class TextDiffTest {
    private static List<String> changes(String before, String after) {
        return new TextDiff("f", before, after).lines().stream().skip(3).toList();
    }

    @Test
    void oneChangeInALongFileIsOneHunk() {
        String text =
                IntStream.range(0, 50_000)
                        .mapToObj(n -> "n" + n + "\n")
                        .collect(Collectors.joining());
        assertThat(changes(text, text.replace("\nn777\n", "\nother\n")))
                .containsExactly(
                        " n774", " n775", " n776", "-n777", "+other", " n778", " n779", " n780");
    }

    /// A complete comparison would take minutes.
    @Test
    @Timeout(30)
    void aLongNewOrRewrittenFileIsShownAsAWhole() {
        String text = "new\n".repeat(200_000);
        assertThat(changes("", text)).hasSize(200_000).endsWith("+new");
        assertThat(changes("old\n".repeat(2), text))
                .hasSize(200_002)
                .startsWith("-old", "-old", "+new");
    }

    @Test
    void showsChangedLineEndings() {
        assertThat(changes("a\r\n", "a\n")).containsExactly("-a^M", "+a");
        assertThat(changes("a\n", "a")).containsExactly("-a", "+a", "\\ No newline at end of file");
    }

    @Test
    void showsANewFileAndNothingForAnUnchangedOne() {
        assertThat(changes("", "a\n\nb\n")).containsExactly("+a", "+", "+b");
        assertThat(new TextDiff("f", "a\n", "a\n").lines()).isEmpty();
    }
}
