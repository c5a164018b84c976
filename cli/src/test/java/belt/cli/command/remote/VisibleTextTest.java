package belt.cli.command.remote;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.term.VisibleText;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class VisibleTextTest {
    @Test
    void aTerminalObeysNothing() {
        assertThat(VisibleText.of("a\tb\r\nä\n")).isEqualTo("a\tb\r\nä\n");
        assertThat(VisibleText.of("\033[2J 10%\r20%\u0007\u007f\u009b"))
                .isEqualTo("^[[2J 10%^M20%^G^?M-^[");
    }

    @Test
    void linesKeepTheirNameHoweverTheyArrive() {
        var bytes = new ByteArrayOutputStream();
        var to = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        try (var one = new PrefixedLines("w1", to, true);
                var two = new PrefixedLines("w2", to, false)) {
            one.write("ä\nb".getBytes(StandardCharsets.UTF_8), 0, 4);
            two.write("\033c\n".getBytes(StandardCharsets.UTF_8), 0, 3);
            one.write('\033');
        }
        assertThat(bytes.toString(StandardCharsets.UTF_8)).isEqualTo("w1: ä\nw2: \033c\nw1: b^[\n");
    }
}
