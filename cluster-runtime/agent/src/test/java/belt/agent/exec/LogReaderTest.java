package belt.agent.exec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import belt.engine.LogQuery;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The log rotates while the reader waits for its client.
class LogReaderTest {
    @TempDir private Path folder;
    private TaskLog log;
    private int written;

    @BeforeEach
    void writeTwoFiles() throws IOException {
        log = new TaskLog(folder);
        append();
        rotate();
        append();
    }

    private void append() throws IOException {
        var entry = new ByteArrayOutputStream();
        written++;
        TaskLog.entry(entry, Instant.EPOCH, 'o', written, String.valueOf(written).getBytes(UTF_8));
        log.append(entry.toByteArray());
    }

    private void rotate() throws IOException {
        log.rotate();
    }

    /// Each rotation is preceded and followed by a line.
    private String read(boolean follow, String stalledAt, int rotations)
            throws InterruptedException {
        List<String> lines = new ArrayList<>();
        var ended = new AtomicBoolean();
        new LogReader(log, ended::get)
                .read(
                        new LogQuery(follow, true, true, false, null, -1),
                        (_, data) -> {
                            lines.add(
                                    new String(data, UTF_8)
                                            .strip()
                                            .replaceFirst("belt: lines were (skipped).*", "$1"));
                            if (lines.getLast().equals(stalledAt)) {
                                rotateRepeatedly(rotations);
                                ended.set(true);
                            }
                        });
        return String.join(" ", lines);
    }

    private void rotateRepeatedly(int times) {
        try {
            for (int i = 0; i < times; i++) {
                append();
                rotate();
                append();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "1, 1, 1 2 3 4",
        "1, 2, 1 2 3 4 5 6",
        "2, 1, 1 2 3 4",
        "2, 2, 1 2 3 4 5 6",
        "2, 3, 1 2 3 skipped 6 7 8"
    })
    void aStalledFollowerGetsEveryLineThatStillExists(String stalledAt, int rotations, String lines)
            throws InterruptedException {
        assertThat(read(true, stalledAt, rotations)).isEqualTo(lines);
    }

    @Test
    void aStalledReaderGetsTheFilesThatExistedWhenItStarted() throws InterruptedException {
        assertThat(read(false, "1", 3)).isEqualTo("1 2 3");
    }

    @Test
    void readsALogWhoseRotationWasInterrupted() throws Exception {
        Files.move(log.current(), log.previous(), StandardCopyOption.REPLACE_EXISTING);

        assertThat(read(false, "", 0)).isEqualTo("2");
    }

    @Test
    void filesThatWereDeletedBeforeTheReaderStartedAreNoGap() throws InterruptedException {
        rotateRepeatedly(2);

        assertThat(read(false, "", 0)).isEqualTo("4 5 6");
    }

    @Test
    void aFollowerOfAnEmptyLogNoticesThatItMissedTheFirstFile() throws IOException {
        log = new TaskLog(Files.createDirectory(folder.resolve("new")));
        try (var cursor = new LogCursor(log)) {
            cursor.refresh();
            rotateRepeatedly(2);
            cursor.refresh();

            assertThat(cursor.next()).isNotNull();
            assertThat(cursor.takeGap(false)).isTrue();
        }
    }

    @Test
    void aReaderThatResumesAtADeletedLineIsTold() throws InterruptedException {
        rotateRepeatedly(2);
        List<String> lines = new ArrayList<>();

        new LogReader(log, () -> true)
                .read(
                        new LogQuery(true, true, true, false, Instant.EPOCH.minusSeconds(1), -1),
                        (stream, data) -> lines.add(stream + ":" + new String(data, UTF_8)));

        assertThat(lines).hasSize(4).first().asString().startsWith("2:belt: lines were skipped");
    }
}
