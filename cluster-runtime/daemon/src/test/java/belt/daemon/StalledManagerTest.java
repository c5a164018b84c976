package belt.daemon;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.BeltException;
import belt.core.Bytes;
import belt.daemon.testkit.Await;
import belt.daemon.testkit.HangingLog;
import belt.daemon.testkit.TestCluster;
import belt.daemon.testkit.TestNode;
import belt.model.FileKind;
import belt.model.FileSpec;
import belt.model.NodeCondition;
import belt.model.NodeCondition.Kind;
import belt.model.NodeId;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Managers that answer, but whose disk or control loop hangs.
@Tag("slow")
class StalledManagerTest {
    /// A busy machine lengthens the limits after which a log counts as stalled.
    private static final Duration SLOW_REPORT = Duration.ofMinutes(2);

    private final AtomicBoolean hangNextScheduler = new AtomicBoolean();
    private final CompletableFuture<Boolean> hanging = new CompletableFuture<>();
    private final CompletableFuture<Boolean> released = new CompletableFuture<>();

    @AutoClose
    private final TestCluster cluster =
            TestCluster.builder().managers(3).workers(0).clock(this::now).start();

    private Instant now() {
        if (Thread.currentThread().getName().equals("scheduler")
                && hangNextScheduler.getAndSet(false)) {
            hanging.complete(true);
            released.join();
        }
        return Instant.now();
    }

    @Test
    void theOthersTakeOverFromALeaderWhoseDiskHangs() {
        TestNode stalled = cluster.leader();
        try (var _ = HangingLog.ofDisk(stalled)) {
            assertThatThrownBy(() -> write(stalled, "during"))
                    .isInstanceOf(BeltException.class)
                    .hasMessageContaining("unknown");

            write(stalled, "forwarded");

            assertThat(cluster.leader()).isNotSameAs(stalled);
            Await.until(
                    "its log is reported",
                    () -> kinds(stalled),
                    List.of(Kind.RAFT_LOG)::equals,
                    SLOW_REPORT);
            Await.until(
                    "all agents follow",
                    () -> cluster.nodes().stream().allMatch(TestNode::hasSession));
        }
    }

    @Test
    @Tag("full")
    void anIdleLeaderFindsThatItsLogHangsAndRecovers() {
        TestNode stalled = cluster.leader();
        try (var _ = HangingLog.ofEntries(stalled)) {
            Await.until("it has stepped down", () -> !stalled.manager().raft().isLeader());
            write(stalled, "forwarded");
            Await.until(
                    "its log is reported",
                    () -> kinds(stalled),
                    List.of(Kind.RAFT_LOG)::equals,
                    SLOW_REPORT);
            assertThat(cluster.leader()).isNotSameAs(stalled);
        }
        Await.until("the report is gone", () -> kinds(stalled), List::isEmpty);
    }

    @Test
    @Tag("full")
    void theLeaderReportsAnIdleFollowerThatCannotReportItself() {
        TestNode leader = cluster.leader();
        TestNode stalled =
                cluster.nodes().stream()
                        .filter(node -> !node.equals(leader))
                        .findFirst()
                        .orElseThrow();
        stalled.watch().close();
        try (var _ = HangingLog.ofEntries(stalled)) {
            Await.until(
                    "its log is reported",
                    () -> kinds(stalled),
                    List.of(Kind.RAFT_LOG)::equals,
                    SLOW_REPORT);
            write(leader, "meanwhile");
        }
        Await.until("the report is gone", () -> kinds(stalled), List::isEmpty);
        assertThat(cluster.leader()).isSameAs(leader);
    }

    @Test
    void aLeaderWhoseSchedulerHangsGivesUpLeadership() {
        TestNode stalled = cluster.leader();
        try {
            hangNextScheduler.set(true);
            cluster.store().resetSoft(); // makes every loop run
            Await.until("the scheduler hangs", hanging::isDone);
            stalled.watch().check(Duration.ZERO);
            Await.until(
                    "the hang is noticed",
                    () ->
                            stalled.watch()
                                    .check(
                                            stalled.manager()
                                                    .raft()
                                                    .stretch(Duration.ofSeconds(30))),
                    names -> names.contains("scheduler"));

            Await.until("it has stepped down", () -> !stalled.manager().raft().isLeader());
            write(stalled, "forwarded");
            assertThat(cluster.leader()).isNotSameAs(stalled);
            Await.until(
                    "it is reported",
                    () -> conditions(stalled).stream().map(NodeCondition::cause).toList(),
                    causes ->
                            causes.size() == 1
                                    && causes.getFirst().startsWith("'scheduler' hangs at "));
        } finally {
            released.complete(true);
        }
        Await.until("the report is gone", () -> kinds(stalled), List::isEmpty);
    }

    private static void write(TestNode through, String name) {
        Bytes content = Bytes.of(name.getBytes(StandardCharsets.UTF_8));
        through.api().files().create(new FileSpec(FileKind.CONFIG, name, Map.of(), "", content));
    }

    private List<NodeCondition> conditions(TestNode node) {
        var id = new NodeId(node.id());
        return cluster.store().read(view -> view.node(id)).orElseThrow().conditions();
    }

    private List<Kind> kinds(TestNode node) {
        return conditions(node).stream().map(NodeCondition::kind).toList();
    }
}
