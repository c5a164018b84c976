package belt.agent.logs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.BeltException;
import belt.engine.LogQuery;
import belt.model.ServiceId;
import belt.model.TaskId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogArchiveTest {
    private static final ServiceId JOB = new ServiceId("job");
    private static final ServiceId NOISY = new ServiceId("noisy");
    private static final long BUDGET = 1 << 20;

    @TempDir private Path directory;
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private LogArchive archive;

    @BeforeEach
    void open() {
        archive = new LogArchive(directory, () -> now, _ -> BUDGET);
        archive.open();
    }

    private ArchivedLog add(ServiceId service, String task, List<String> chunks)
            throws IOException {
        try (ArchiveWriter writer = archive.newWriter()) {
            for (String chunk : chunks) {
                now = now.plusNanos(1_234_567);
                writer.write(1, (now + " " + chunk).getBytes(UTF_8));
            }
            ArchivedLog log = writer.finish(service, new TaskId(task), 1, "c" + task).orElseThrow();
            archive.add(log, writer.file());
            return log;
        }
    }

    private List<String> read(ArchivedLog log) throws InterruptedException {
        var chunks = new ArrayList<String>();
        archive.read(
                log,
                new LogQuery(false, true, true, false, null, -1),
                (_, data) -> chunks.add(new String(data, UTF_8)));
        return chunks;
    }

    private static List<String> noise(int lines) {
        var random = new Random(lines);
        return IntStream.range(0, lines).mapToObj(i -> i + " " + random.nextLong() + "\n").toList();
    }

    private long diskBytes() throws IOException {
        try (var files = Files.list(directory)) {
            return files.mapToLong(file -> file.toFile().length()).sum();
        }
    }

    @Test
    void survivesARestartUntilTheLastLineIsTooOld() throws Exception {
        add(JOB, "t1", List.of("first attempt\n"));
        ArchivedLog log = add(JOB, "t1", List.of("one\n", "unfinished"));
        Files.writeString(directory.resolve("crashed.new"), "half");
        now = now.plus(LogArchive.MAX_AGE).minusSeconds(1);

        open();
        assertThat(archive.list(JOB)).containsExactly(log);
        assertThat(read(log)).containsExactly("one\n", "unfinished", "\n");

        now = now.plus(Duration.ofSeconds(2));
        archive.trim();
        assertThat(archive.services()).isEmpty();
        assertThat(directory).isEmptyDirectory();
        assertThat(read(log)).isEmpty();
    }

    @Test
    void aNoisyServiceEvictsOnlyItsOwnOldestLogs() throws Exception {
        ArchivedLog quiet = add(JOB, "quiet", List.of("done\n"));
        for (int i = 0; i < 20; i++) {
            add(NOISY, "t" + i, noise(5_000));
        }

        assertThat(diskBytes()).isBetween(BUDGET * 3 / 4, BUDGET);
        assertThat(archive.list(JOB)).containsExactly(quiet);
        assertThat(archive.list(NOISY))
                .extracting(ArchivedLog::id)
                .startsWith("ct19", "ct18")
                .doesNotContain("ct0");

        archive.discard(NOISY);
        assertThat(directory.toFile().list()).containsExactly(quiet.fileName());
    }

    @Test
    void aLogThatIsTooLargeKeepsItsEnd() throws Exception {
        List<String> lines = noise(60_000);
        List<String> kept = read(add(NOISY, "t1", lines));

        assertThat(diskBytes()).isBetween(BUDGET / 8, BUDGET / 3);
        assertThat(kept)
                .hasSizeLessThan(lines.size())
                .isEqualTo(lines.subList(lines.size() - kept.size(), lines.size()));
    }

    @Test
    void reportsADamagedFile() throws Exception {
        ArchivedLog log = add(JOB, "t1", List.of("one\n"));
        Files.writeString(directory.resolve(log.fileName()), "damaged");

        assertThatThrownBy(() -> read(log)).isInstanceOf(BeltException.OperationFailed.class);
    }

    @Test
    void cannotFillASmallOrCrowdedDisk() {
        assertThat(LogArchive.budgetBytes(1L << 40, 1L << 39)).isEqualTo(1L << 30);
        assertThat(LogArchive.budgetBytes(10_000_000_000L, 5_000_000_000L)).isEqualTo(200_000_000);
        assertThat(LogArchive.budgetBytes(10_000_000_000L, 100_000_000)).isEqualTo(25_000_000);
    }
}
