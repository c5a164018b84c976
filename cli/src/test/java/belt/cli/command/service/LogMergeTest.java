package belt.cli.command.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.client.LogClient;
import belt.client.LogStream;
import belt.core.BeltException;
import belt.core.Deadline;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class LogMergeTest {
    private static final LogClient.Query ALL = new LogClient.Query(-1, false, null, false);

    @TempDir private Path directory;
    private final BlockingQueue<String> printed = new LinkedBlockingQueue<>();

    private LogMerge merge(LogClient.Query query, Path temporary) {
        return new LogMerge(
                query,
                Instant.ofEpochSecond(10),
                (_, lines) -> printed.addAll(lines.stream().map(LogMerge.Printed::text).toList()),
                new LineSorter(temporary, 20_000));
    }

    /// A task's replica is the first letter of its name.
    private static void add(LogMerge merge, String task, int second, String text) {
        String stamp = Instant.ofEpochSecond(second).toString().replace("Z", ".000000000Z");
        merge.add(
                task.substring(0, 1),
                new LogStream.Line(false, task, "node", null, stamp + " " + text));
    }

    @Test
    void aTaskKeepsItsOrderWhenItsClockGoesBack() {
        try (LogMerge merge = merge(ALL, directory)) {
            add(merge, "new", 5, "second");
            add(merge, "new", 1, "clock went back");
            merge.add("n", new LogStream.Line(false, "new", "node", null, "no timestamp"));
            add(merge, "old", 2, "first");
            add(merge, "old", 6, "");
            merge.release();
        }
        assertThat(printed)
                .containsExactly("first", "second", "clock went back", "no timestamp", "");
    }

    @Test
    void sortsMoreLinesThanFitIntoMemoryAndLeavesNoFiles() {
        List<String> lines = IntStream.range(0, 5_000).mapToObj(i -> "lïne " + i).toList();
        int[] tasks = new Random(1).ints(lines.size(), 0, 7).toArray();
        try (LogMerge merge = merge(ALL, directory)) {
            for (int task = 0; task < 7; task++) {
                for (int i = 0; i < tasks.length; i++) {
                    if (tasks[i] == task) {
                        add(merge, "t" + task, i, lines.get(i));
                    }
                }
            }
            merge.release();
        }
        assertThat(List.copyOf(printed)).isEqualTo(lines);
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void failsWithoutTemporarySpace() {
        try (LogMerge merge = merge(ALL, directory.resolve("missing"))) {
            assertThatThrownBy(() -> add(merge, "a", 1, "x".repeat(30_000)))
                    .isInstanceOf(BeltException.OperationFailed.class);
        }
    }

    @Test
    void theTailOfEachReplicaSpansItsTasksAndEndsAtUntil() {
        try (LogMerge merge =
                merge(
                        new LogClient.Query(2, false, null, Instant.ofEpochSecond(5), false),
                        directory)) {
            List.of(5, 6).forEach(second -> add(merge, "a2", second, "a" + second));
            List.of(2, 3).forEach(second -> add(merge, "a1", second, "a" + second));
            add(merge, "b1", 1, "b1");
            merge.release();
        }
        assertThat(printed).containsExactly("b1", "a3", "a5");
    }

    @Test
    void newLinesOfManyTasksDoNotProlongTheBacklog() throws Exception {
        try (LogMerge merge = merge(new LogClient.Query(-1, true, null, false), directory)) {
            var following =
                    new FutureTask<>(() -> {
                        merge.follow();
                        return true;
                    });
            Thread.ofVirtual().start(following);
            var tasks = new AtomicInteger();
            assertThat(
                            Deadline.in(Duration.ofSeconds(30))
                                    .await(
                                            Duration.ofMillis(50),
                                            () -> {
                                                add(merge, "t" + tasks.incrementAndGet(), 11, "");
                                                return merge.isReleased();
                                            }))
                    .isTrue();
        }
    }

    @Test
    void followingSortsNewLinesTooAndTrimsOnlyTheBacklog() throws Exception {
        LogMerge merge = merge(new LogClient.Query(1, true, null, false), directory);
        List.of(1, 2, 11, 12).forEach(second -> add(merge, "a", second, "a" + second));
        var following =
                new FutureTask<>(() -> {
                    merge.follow();
                    return true;
                });
        Thread.ofVirtual().start(following);
        assertThat(List.of(printed.take(), printed.take(), printed.take()))
                .containsExactly("a2", "a11", "a12");

        synchronized (merge) {
            add(merge, "a", 15, "a15");
            add(merge, "b", 14, "b14");
        }
        assertThat(List.of(printed.take(), printed.take())).containsExactly("b14", "a15");
        merge.close();
        following.get();
    }
}
