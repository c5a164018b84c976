package belt.operations.access.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import org.junit.jupiter.api.Test;

class OutputCaptureTest {
    private static OutputCapture of(int limit, String text) {
        var capture = new OutputCapture(limit);
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        capture.write(bytes, 0, bytes.length);
        return capture;
    }

    @Test
    void keepsTheBeginningAndTheEndHoweverItArrives() {
        long seed = System.nanoTime();
        var random = new Random(seed);
        for (int round = 0; round < 300; round++) {
            int limit = 2 * (1 + random.nextInt(20));
            byte[] all = new byte[random.nextInt(100)];
            for (int i = 0; i < all.length; i++) {
                all[i] = (byte) ('a' + i % 26);
            }
            var capture = new OutputCapture(limit);
            for (int at = 0; at < all.length; ) {
                int part = Math.min(all.length - at, 1 + random.nextInt(60));
                capture.write(all, at, part);
                at += part;
            }
            String text = new String(all, StandardCharsets.US_ASCII);
            String expected =
                    text.length() <= limit
                            ? text
                            : text.substring(0, limit / 2)
                                    + "\n[… "
                                    + (text.length() - limit)
                                    + " bytes omitted …]\n"
                                    + text.substring(text.length() - limit / 2);
            assertThat(capture.text()).as("seed " + seed).isEqualTo(expected);
            assertThat(capture.total()).isEqualTo(all.length);
            assertThat(capture.checksum()).isEqualTo(Sha256.ofBytes(all));
        }
    }

    @Test
    void aCharacterThatTheLimitCutsIsStillText() {
        assertThat(of(6, "aaäää").isBinary()).isFalse();
        assertThat(of(5, "ääääää").isBinary()).isFalse();
        assertThat(of(100, "").isBinary()).isFalse();
        assertThat(of(100, "a\0b").isBinary()).isTrue();
        var latin1 = new OutputCapture(100);
        latin1.write(0xe4);
        latin1.write('b');
        assertThat(latin1.isBinary()).isTrue();
    }
}
