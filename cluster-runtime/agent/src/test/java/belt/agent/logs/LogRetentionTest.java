package belt.agent.logs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import belt.agent.task.Controller;
import belt.agent.task.Exit;
import belt.agent.task.HeldLog;
import belt.agent.task.Observation;
import belt.agent.testing.FakeTimer;
import belt.agent.testing.Specs;
import belt.core.BeltException;
import belt.engine.EngineProblem;
import belt.engine.LogQuery;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class LogRetentionTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    @TempDir private Path directory;
    private final FakeTimer timer = new FakeTimer();
    private volatile long budget = 1 << 20;
    private LogArchive archive;
    private LogRetention retention;

    private record Ended(TaskLogStream.Source source) implements Controller {
        @Override
        public Observation prepare() {
            return Observation.NONE;
        }

        @Override
        public Observation start() {
            return Observation.NONE;
        }

        @Override
        public CompletionStage<Exit> exit() {
            return new CompletableFuture<>();
        }

        @Override
        public Observation stop() {
            return Observation.NONE;
        }

        @Override
        public void remove() {}

        @Override
        public void logs(LogQuery query, LogQuery.Sink sink) throws InterruptedException {
            source.read(query, sink);
        }
    }

    @BeforeEach
    void open() {
        archive = new LogArchive(directory, () -> NOW, _ -> budget);
        retention = new LogRetention(archive, Set::of, _ -> {}, timer);
    }

    private boolean keep(TaskLogStream.Source source) throws InterruptedException {
        return retention.keep(
                new HeldLog(Specs.work("t1", Specs.service()), "c1", true, new Ended(source)));
    }

    private static void print(LogQuery.Sink sink, String line) throws InterruptedException {
        sink.line(1, (NOW + " " + line + "\n").getBytes(UTF_8));
    }

    private void hang() throws InterruptedException {
        timer.pass(LogRetention.WHOLE_TIMEOUT);
        new CountDownLatch(1).await();
    }

    private List<String> retained() throws InterruptedException {
        var lines = new ArrayList<String>();
        archive.read(
                archive.find("c1").orElseThrow(),
                new LogQuery(false, true, true, false, null, -1),
                (_, data) -> lines.add(new String(data, UTF_8).strip()));
        return lines;
    }

    @Test
    void keepsTheEndOfALogThatTakesTooLong() throws Exception {
        keep((query, sink) -> {
            if (query.tail() < 0) {
                print(sink, "first");
                hang();
            }
            print(sink, "last");
        });

        assertThat(retained()).containsExactly("last");
    }

    @Test
    void givesUpLogsThatNeverArrive() throws Exception {
        for (int i = 0; i < 3; i++) {
            assertThat(keep((_, _) -> hang())).isTrue();
        }
        assertThat(archive.services()).isEmpty();
    }

    @Test
    void keepsWhatWasReadBeforeTheEngineFailed() throws Exception {
        assertThat(
                        keep((_, sink) -> {
                            print(sink, "first");
                            throw new BeltException.Unreachable(EngineProblem.UNREACHABLE, "gone");
                        }))
                .isFalse();
        assertThat(retained()).containsExactly("first");
    }

    @Test
    void neitherABugNorAFullDiskPreventsTheRemoval() throws Exception {
        assertThat(
                        keep((_, _) -> {
                            throw new IllegalStateException();
                        }))
                .isTrue();
        budget = 0;
        assertThat(keep((_, sink) -> print(sink, "first"))).isTrue();
        assertThat(directory).isEmptyDirectory();
    }
}
