package belt.daemon.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import belt.client.NodeSummary;
import belt.client.TaskSummary;
import belt.daemon.testkit.FakeTasks.Step;
import belt.model.ServiceSpec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class TestClusterTest {
    private static ServiceSpec service(String name, long replicas) {
        return ServiceSpec.ofImage(name, name + ":1")
                .withReplicas(replicas)
                .changeTask(
                        task -> task.withRestart(task.restart().withDelay(Duration.ofNanos(1))));
    }

    private static List<TaskSummary> tasks(TestCluster cluster, String service) {
        return cluster.api().tasks().list(Map.of("service", List.of(service)));
    }

    private static void awaitError(TestCluster cluster, String service, String error) {
        Await.until(
                "a task has ended with " + error,
                () -> tasks(cluster, service).stream().map(task -> task.status().error()).toList(),
                errors -> errors.contains(error));
    }

    @Test
    void aServiceOutlivesTheLeadersMachine() {
        try (var cluster = TestCluster.start(3, 2)) {
            assertThat(cluster.node("node2").api().nodes().list())
                    .extracting(NodeSummary::hostname, NodeSummary::manager, NodeSummary::stateText)
                    .containsExactlyInAnyOrder(
                            tuple("node1", true, "ready"),
                            tuple("node2", true, "ready"),
                            tuple("node3", true, "ready"),
                            tuple("node4", false, "ready"),
                            tuple("node5", false, "ready"));
            cluster.api().services().create(service("web", 5));
            cluster.awaitRunning("web", 5);
            TestNode lost = cluster.leader();

            lost.powerOff();

            cluster.awaitState(lost, "down");
            Await.until(
                    "the task is replaced",
                    () -> cluster.tasks().running(),
                    all -> all.size() == 5);
            assertThat(cluster.awaitRunning("web", 5))
                    .extracting(TaskSummary::nodeId)
                    .doesNotContain(lost.id());
            lost.start();
            cluster.awaitReady();
        }
    }

    @Test
    void tasksRunOnWhileTheirNodeRestartsWithAnotherVersion() {
        try (var cluster =
                TestCluster.builder()
                        .managers(1)
                        .workers(1)
                        .heartbeat(Duration.ofMinutes(1))
                        .start()) {
            cluster.api().services().create(service("web", 2));
            List<TaskSummary> before = cluster.awaitRunning("web", 2);
            TestNode worker = cluster.node("node2");

            worker.machine().version("9.9.9+abc").engineVersion("28.0.1");
            worker.restart();

            assertThat(worker.api().ping().version()).isEqualTo("9.9.9+abc");
            Await.until(
                    "the leader knows the new engine",
                    () -> cluster.api().nodes().require("node2").engineVersion(),
                    "28.0.1"::equals);
            assertThat(cluster.awaitRunning("web", 2))
                    .extracting(TaskSummary::id)
                    .containsExactlyElementsOf(before.stream().map(TaskSummary::id).toList());
            assertThat(cluster.tasks().all()).hasSize(2).allMatch(FakeTask::isRunning);
        }
    }

    @Test
    void tasksFailHangAndEndAsTheRulesSay() {
        try (var cluster = TestCluster.start(1, 0)) {
            FakeTasks.Rule missing =
                    cluster.tasks().fail(Step.PREPARE, FakeTask.ofImage("web:1"), "no such image");
            cluster.api().services().create(service("web", 1));
            awaitError(cluster, "web", "no such image");

            FakeTasks.Rule crash = cluster.tasks().exit(FakeTask.ofService("web"), 3);
            missing.lift();
            awaitError(cluster, "web", "task: non-zero exit (3)");

            FakeTasks.Rule hang = cluster.tasks().hang(Step.START, FakeTask.onNode("node1"));
            FakeTask held = hang.awaitTask();
            crash.lift();
            Await.until(
                    "it is starting",
                    () -> cluster.api().tasks().require(held.id().value()).stateText(),
                    "starting"::equals);
            assertThat(held.isRunning()).isFalse();

            FakeTasks.Rule slow = cluster.tasks().slow(Step.STOP, _ -> true, Duration.ofMillis(50));
            hang.lift();
            assertThat(cluster.awaitRunning("web", 1).getFirst().id()).isEqualTo(held.id().value());
            cluster.api().services().remove("web");
            assertThat(slow.awaitTask()).isSameAs(held);
            Await.until("it has ended", () -> !held.isRunning());
        }
    }

    @Test
    void theNextClusterTakesOverAddressesPortsAndTheOperatorsCa(@TempDir Path folder)
            throws Exception {
        TestCluster.Builder settings = TestCluster.builder().operatorFolder(folder);
        settings.managers(1).start().close();
        String root = Files.readString(folder.resolve("pki/ca.pem"));

        try (var cluster = settings.start()) {
            TestNode fresh = cluster.add();

            assertThat(cluster.clientCertificates().resolve("ca.pem")).hasContent(root);
            assertThat(fresh.api().system().node().member()).isFalse();
            fresh.join(cluster.leader(), cluster.workerToken());
            cluster.awaitState(fresh, "ready");
        }
    }

    @Test
    void aWaitFailsOnAStandstillAndSaysWhatItSaw() {
        assertThatThrownBy(() ->
                        Await.until("it is two", () -> 1, seen -> seen == 2, Duration.ofMillis(30)))
                .hasMessage("waited in vain until it is two; last seen: 1");
    }
}
