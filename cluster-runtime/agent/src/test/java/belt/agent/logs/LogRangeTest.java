package belt.agent.logs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class LogRangeTest {
    private int read;

    /// Each chunk is a second later than the one before it.
    private List<String> copy(@Nullable Instant until, long tail, List<String> chunks)
            throws InterruptedException {
        var sent = new ArrayList<String>();
        new LogRange(until, tail, (_, data) -> sent.add(new String(data, UTF_8).split(" ", 2)[1]))
                .copy(sink -> {
                    for (String chunk : chunks) {
                        sink.line(1, (Instant.ofEpochSecond(read++) + " " + chunk).getBytes(UTF_8));
                    }
                });
        return sent;
    }

    @Test
    void countsWholeLinesBackFromTheEndTimeAndStopsSoonAfterIt() throws Exception {
        List<String> log = List.of("a", "a\n", "b", "b\n", "c\n", "d\n", "e\n", "f\n");

        assertThat(copy(Instant.ofEpochSecond(4), 2, log)).containsExactly("b", "b\n", "c\n");
        assertThat(read).isLessThan(log.size());
    }

    @Test
    void completesALineThatDidNotFitIntoMemory() throws Exception {
        var log = new ArrayList<>(Collections.nCopies(100, "x".repeat(16 << 10)));
        log.addAll(List.of("end\n", "skipped\n", "last\n"));

        assertThat(copy(null, 1, log)).hasSize(102).endsWith("end\n", "last\n");
    }
}
