package belt.http.swarm.log;

import static org.assertj.core.api.Assertions.assertThat;

import belt.http.testkit.StoredCluster;
import belt.model.LogOrigin;
import belt.model.NodeId;
import belt.model.ServiceId;
import belt.model.Task;
import belt.model.TaskId;
import belt.model.TaskState;
import belt.model.TaskStatus;
import belt.store.Action;
import belt.store.SoftChange;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.jetty.server.Request;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class LogFollowerTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    /// A subscription as a node receives it.
    private record Opened(
            NodeId node, TaskId task, LogSource.Request request, LogSource.Sink sink) {
        void print(int second, String text) {
            sink.chunk(
                    new LogOrigin(node, task, null),
                    1,
                    (START.plusSeconds(second) + " " + text + "\n")
                            .getBytes(StandardCharsets.UTF_8));
        }
    }

    private final StoredCluster cluster = new StoredCluster();
    private final ServiceId web =
            cluster.addService(
                    "{\"Name\":\"web\",\"TaskTemplate\":{\"ContainerSpec\":{\"Image\":\"nginx\"}}}",
                    TaskState.RUNNING);
    private final Task first = cluster.store().read(view -> view.tasksOf(web).iterator().next());
    private final LogLines lines = new LogLines(web, LogLines.Details.NONE, false, true);
    private final BlockingQueue<Opened> opened = new LinkedBlockingQueue<>();
    private final AtomicInteger cancelled = new AtomicInteger();
    private final AtomicBoolean leading = new AtomicBoolean(true);
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final LogSource nodes =
            new LogSource() {
                @Override
                public long open(
                        Map<NodeId, List<TaskId>> tasks,
                        List<String> missing,
                        Request request,
                        Sink sink) {
                    tasks.forEach((node, ids) ->
                            opened.add(new Opened(node, ids.getFirst(), request, sink)));
                    return 1;
                }

                @Override
                public void cancel(long number) {
                    cancelled.incrementAndGet();
                }

                @Override
                public void copy(String unit, long tail, boolean follow, OutputStream to) {
                    throw new UnsupportedOperationException();
                }
            };

    @AfterEach
    void stop() {
        threads.shutdownNow();
    }

    @Test
    void followsNewTasksFromTheirFirstLine() throws Exception {
        Future<?> follower = follow(null, 3);
        Opened old = opened.take();
        old.print(1, "old");
        var id = new TaskId("replacement");
        long node = cluster.store().read(view -> view.node(old.node())).orElseThrow().number();
        cluster.apply(
                new Action.AssignTasks(
                        web,
                        first.specVersion(),
                        0,
                        List.of(new Action.NewTask(id, 1, node, TaskState.RUNNING))));
        cluster.store()
                .soft(
                        List.of(
                                new SoftChange.TaskProgress(
                                        id, TaskStatus.of(TaskState.STARTING, START))));
        Opened replacement = opened.take();
        replacement.print(2, "new");
        leading.set(false);
        follower.get();

        assertThat(old.request().tail()).isEqualTo(3);
        assertThat(replacement.task()).isEqualTo(id);
        assertThat(replacement.request().tail()).isEqualTo(-1);
        assertThat(output()).startsWith("old\nnew\n").contains("no longer the leader");
        assertThat(cancelled).hasValue(2);
    }

    @Test
    void resumesAfterTheLastLineWhenANodeReconnects() throws Exception {
        var _ = follow(null, 3);
        Opened before = opened.take();
        before.print(7, "line");
        before.sink().end(List.of("node went away"));

        LogSource.Request resumed = opened.take().request();
        assertThat(resumed.since()).isEqualTo(START.plusSeconds(7).plusNanos(1));
        assertThat(resumed.tail()).isEqualTo(-1);
    }

    @Test
    void doesNotReplayTheLinesThatTailSkipped() throws Exception {
        var _ = follow(null, 0);
        opened.take().sink().end(List.of("node went away"));

        assertThat(opened.take().request().since()).isEqualTo(START);
    }

    @Test
    void theLogOfOneTaskEndsWithThatTask() throws Exception {
        cluster.apply(
                new Action.ReportTasks(
                        List.of(
                                new Action.TaskReport(
                                        first.number(),
                                        TaskState.FAILED,
                                        START,
                                        "",
                                        "",
                                        null,
                                        List.of()))));
        Future<?> follower = follow(first.id(), -1);
        Opened only = opened.take();
        only.print(1, "last words");
        only.sink().end(List.of());
        follower.get();

        assertThat(output()).isEqualTo("last words\n");
    }

    private Future<?> follow(@Nullable TaskId task, long tail) {
        var follower =
                new LogFollower(
                        cluster.store(),
                        nodes,
                        new LogSource.Request(true, true, true, false, null, tail, null),
                        lines,
                        web,
                        task,
                        START);
        return threads.submit(() -> {
            follower.run(leading::get, Duration.ofMillis(10));
            return true;
        });
    }

    private String output() throws Exception {
        var out = new ByteArrayOutputStream();
        lines.copyTo(out);
        return out.toString(StandardCharsets.UTF_8);
    }
}
