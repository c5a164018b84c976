package belt.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class TextFileTest {
    private static final String TEXT = "name: Köln\r\nsize: 1gb\n";

    private static byte[] marked(Charset charset) {
        byte[] mark = "\ufeff".getBytes(charset);
        byte[] text = TEXT.getBytes(charset);
        return ByteBuffer.allocate(mark.length + text.length).put(mark).put(text).array();
    }

    @Test
    void readsWhatEditorsWrite() {
        assertThat(TextFile.decode("f", TEXT.getBytes(StandardCharsets.UTF_8))).isEqualTo(TEXT);
        assertThat(TextFile.decode("f", marked(StandardCharsets.UTF_8))).isEqualTo(TEXT);
        assertThat(TextFile.decode("f", marked(StandardCharsets.UTF_16LE))).isEqualTo(TEXT);
        assertThat(TextFile.decode("f", marked(StandardCharsets.UTF_16BE))).isEqualTo(TEXT);
        assertThat(TextFile.decode("f", new byte[0])).isEmpty();
    }

    @Test
    void refusesOtherCharacterSetsByTheirLine() {
        byte[] latin = ("a: b\n\n# " + TEXT).getBytes(StandardCharsets.ISO_8859_1);
        assertThatThrownBy(() -> TextFile.decode("belt.yaml", latin))
                .isInstanceOf(BeltException.InvalidInput.class)
                .hasMessage("belt.yaml:3: not UTF-8 (byte 0xf6)")
                .hasFieldOrPropertyWithValue("code", CoreProblem.NOT_UTF8);
        byte[] cut = marked(StandardCharsets.UTF_16LE);
        assertThatThrownBy(() -> TextFile.decode("f", java.util.Arrays.copyOf(cut, cut.length - 1)))
                .isInstanceOf(BeltException.InvalidInput.class)
                .hasMessage("f:2: not UTF-16 (byte 0x0a)");
    }

    @Test
    void endlessInputIsRefusedAtTheLimit() throws IOException {
        assertThat(LimitedInput.read("-", new ByteArrayInputStream(new byte[9]), 9)).hasSize(9);
        assertThatThrownBy(() -> TextFile.read(Path.of("/dev/zero"), LimitedInput.DEFINITION_BYTES))
                .hasMessage("/dev/zero is larger than the limit of 3MiB");
    }
}
