package belt.playbooks.module.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class LineEditTest {
    private static final String TEXT = "a=1\n#b\na=2\nend\n";

    private static LineEdit edit(String line, String regexp, String after, String before) {
        return new LineEdit(
                some(line), some(regexp).map(Pattern::compile), some(after), some(before));
    }

    private static Optional<String> some(String text) {
        return Optional.of(text).filter(t -> !t.isEmpty());
    }

    @Test
    void replacesTheLastLineThatMatches() {
        assertThat(edit("a=3", "^a=", "", "").present(TEXT)).isEqualTo("a=1\n#b\na=3\nend\n");
        assertThat(edit("end", "", "", "").present(TEXT)).isEqualTo(TEXT);
        assertThat(edit("end", "", "", "").present("x\nend")).isEqualTo("x\nend");
    }

    @Test
    void addsALineWhereItIsToBe() {
        assertThat(edit("c", "^c", "", "").present("a")).isEqualTo("a\nc\n");
        assertThat(edit("b=1", "^b=", "^#b", "").present(TEXT))
                .isEqualTo("a=1\n#b\nb=1\na=2\nend\n");
        assertThat(edit("b=1", "", "", "^end").present(TEXT)).isEqualTo("a=1\n#b\na=2\nb=1\nend\n");
        assertThat(edit("top", "", "", "BOF").present("a\n")).isEqualTo("top\na\n");
        assertThat(edit("x", "", "^nothing", "").present("a\n")).isEqualTo("a\nx\n");
    }

    @Test
    void removesLines() {
        assertThat(edit("", "^a=", "", "").absent(TEXT)).isEqualTo("#b\nend\n");
        assertThat(edit("end", "", "", "").absent(TEXT)).isEqualTo("a=1\n#b\na=2\n");
        assertThat(edit("x", "", "", "").absent("a")).isEqualTo("a");
    }
}
