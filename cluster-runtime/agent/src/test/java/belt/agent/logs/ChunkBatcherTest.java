package belt.agent.logs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.api.LogMessage.LogChunk;
import belt.core.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ChunkBatcherTest {
    private final SendWindow window = new SendWindow();
    private final BlockingQueue<List<String>> batches = new LinkedBlockingQueue<>();

    private void record(int stream, List<Bytes> lines) {
        batches.add(
                lines.stream()
                        .map(each -> stream + " " + new String(each.toArray(), UTF_8))
                        .toList());
    }

    @Test
    void sendsAllLinesInOrderInFewBatchesThroughASmallWindow() throws InterruptedException {
        var received = new AtomicLong();
        window.extendTo(20_000);
        var batcher =
                new ChunkBatcher(
                        window,
                        8_000,
                        (stream, lines) -> {
                            record(stream, lines);
                            lines.forEach(
                                    each -> received.addAndGet(LogChunk.costOfLine(each.length())));
                            window.extendTo(received.get() + 3_000);
                        });
        var random = new Random(1);
        var written = new ArrayList<String>();
        batcher.copy(sink -> {
            for (int i = 0; i < 5_000; i++) {
                int stream = random.nextInt(50) == 0 ? 2 : 1;
                written.add(stream + " " + i);
                sink.line(stream, Integer.toString(i).getBytes(UTF_8));
            }
        });
        assertThat(batches.stream().flatMap(List::stream).toList()).isEqualTo(written);
        assertThat(batches).hasSizeLessThan(2_500);
    }

    @Test
    void doesNotHoldALineWhileTheTaskIsSilent() throws InterruptedException {
        new ChunkBatcher(window, 8_000, this::record)
                .copy(sink -> {
                    for (String text : List.of("a", "b")) {
                        sink.line(1, text.getBytes(UTF_8));
                        assertThat(batches.poll(30, TimeUnit.SECONDS)).containsExactly("1 " + text);
                    }
                });
    }

    @Test
    void sendsTheLinesBeforeAFailure() {
        var batcher = new ChunkBatcher(window, 8_000, this::record);
        assertThatThrownBy(() ->
                        batcher.copy(sink -> {
                            sink.line(1, "a".getBytes(UTF_8));
                            throw new IllegalStateException();
                        }))
                .isInstanceOf(IllegalStateException.class);
        assertThat(batches).containsExactly(List.of("1 a"));
    }

    @Test
    void aLeaderThatNamesNoSizeGetsSingleLines() throws InterruptedException {
        new ChunkBatcher(window, 0, this::record)
                .copy(sink -> {
                    sink.line(1, "a".getBytes(UTF_8));
                    sink.line(1, "b".getBytes(UTF_8));
                });
        assertThat(batches).containsExactly(List.of("1 a"), List.of("1 b"));
    }
}
