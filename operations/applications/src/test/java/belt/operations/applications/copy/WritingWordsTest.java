package belt.operations.applications.copy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class WritingWordsTest {
    private static List<String> script(String text) {
        return WritingWords.of(List.of("/bin/sh", "-ec", text));
    }

    @Test
    void aCommandThatOnlyReadsNamesNoOutput() {
        assertThat(WritingWords.of(List.of("/usr/bin/tail", "-f", "/logs/web"))).isEmpty();
        assertThat(script("tail -n 5 /logs/web 2>&1 | grep error && wc -l /logs/web")).isEmpty();
    }

    @Test
    void otherProgramsAndRedirectionsMayWrite() {
        assertThat(WritingWords.of(List.of("catalog", "/out/a")))
                .containsExactly("catalog", "/out/a");
        assertThat(script("grep 500 /logs/web >/out/errors")).containsExactly(">/out/errors");
        assertThat(script("cat /logs/web | tee /out/a; ls $(save /out/b)"))
                .containsExactly("tee /out/a", "save /out/b");
    }
}
