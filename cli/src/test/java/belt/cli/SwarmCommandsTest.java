package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.fake.ServedCluster;
import belt.client.ClusterClient;
import belt.client.SharedFile;
import belt.client.TaskSummary;
import belt.daemon.testkit.Await;
import belt.daemon.testkit.TestCluster;
import belt.operations.applications.monitor.PushAddress;
import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The tokens and the CA of a real cluster.
class SwarmCommandsTest {
    @TempDir private Path folder;

    @Test
    void theTokenOfARoleIsPrinted() {
        try (var world = ServedWorld.in(folder, 1)) {
            BeltRun run = world.run();
            TestCluster cluster = world.served().nodes();
            run.belt(0, "swarm", "join-token", "-q", "manager");
            assertThat(run.out).isEqualTo(cluster.managerToken().reveal() + "\n");
            run.belt(0, "swarm", "join-token", "worker");
            assertThat(run.out)
                    .contains(
                            "    docker swarm join --token %s %s\n"
                                    .formatted(
                                            cluster.workerToken().reveal(),
                                            cluster.leader().joinAddress()));
            run.belt(2, "swarm", "join-token", "leader");
        }
    }

    @Test
    void aJoinThroughAStoppedManagerSuggestsAnyManager() {
        try (var world = ServedWorld.in(folder, 1)) {
            world.served().nodes().node("node1").stop();

            world.run().belt(7, "swarm", "join", "--manager", "node1", "@all");

            assertThat(world.run().err).contains("try:  belt join --manager @all");
        }
    }

    @Test
    void aRotatedCaIsPrinted() {
        try (var world = ServedWorld.in(folder, 2)) {
            BeltRun run = world.run();
            TestCluster cluster = world.served().nodes();
            String first = cluster.api().cluster().rootPem().strip();
            run.belt(0, "swarm", "ca");
            assertThat(run.out).isEqualTo(first + "\n");

            run.belt(0, "swarm", "ca", "--rotate");
            String second = cluster.api().cluster().rootPem().strip();
            assertThat(run.out).isEqualTo(second + "\n").doesNotContain(first);

            run.belt(0, "swarm", "ca", "--rotate", "--detach");
            assertThat(run.out).isEmpty();
            Await.until(
                    "a third root",
                    () -> !cluster.api().cluster().rootPem().strip().equals(second));
        }
    }

    @Test
    void aRotationFinishesWithoutAWorkerThatIsDown() {
        try (var world = ServedWorld.in(folder, 2)) {
            BeltRun run = world.run();
            TestCluster cluster = world.served().nodes();
            cluster.node("node2").api().membership().leave(false);
            Await.until("node2 is down", () -> !cluster.api().nodes().require("node2").ready());

            run.belt(9, "swarm", "ca", "--rotate");
            assertThat(run.err).contains("the node CA was replaced", "node2", "is down");
            assertThat(cluster.api().cluster().inspect().rotatingCa()).isFalse();
        }
    }

    @Test
    void aRotationThatWaitsNamesTheManagerThatIsDownAndIsAnOperation() {
        var settings = ServedCluster.settings().heartbeat(Duration.ofSeconds(1));
        try (var world = ServedWorld.in(folder, 1, settings)) {
            BeltRun run = world.run();
            TestCluster cluster = world.served().nodes();
            cluster.addManager();
            cluster.addManager();
            cluster.awaitReady();
            cluster.node("node3").kill();
            cluster.awaitState(cluster.node("node3"), "down");

            run.belt(8, "swarm", "ca", "--rotate", "--timeout", "300ms");
            assertThat(run.err)
                    .containsPattern("the CA rotation is waiting for node.*3")
                    .contains("belt node rm", "belt doctor node3");
            run.belt(0, "op", "ls", "-o", "template={{id}} {{state}}");
            assertThat(run.out).isEqualTo("ca running\n");
            run.belt(10, "op", "cancel", "ca");

            cluster.node("node3").start();
            Await.until("the rotation ends", () -> !cluster.api().cluster().inspect().rotatingCa());
            run.belt(0, "op", "ls", "-q");
            assertThat(run.out).isEmpty();
        }
    }

    @Test
    @Tag("full")
    void aPasswordForMetricsIsASecretThatOnlyTheReceiverGets() throws Exception {
        var queries = new LinkedBlockingQueue<String>();
        HttpServer receiver =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        receiver.createContext(
                "/write",
                exchange -> {
                    queries.add(exchange.getRequestURI().getQuery());
                    exchange.sendResponseHeaders(204, -1);
                    exchange.close();
                });
        receiver.start();
        try (var world = ServedWorld.in(folder, 1)) {
            ClusterClient api = world.served().nodes().api();
            String url = "http://127.0.0.1:" + receiver.getAddress().getPort() + "/write?db=a&p=";
            world.run().belt(0, "monitor", "push", url + "former");
            world.run().belt(0, "monitor", "push", url + "hunter2");
            assertThat(api.documents().cluster().toString())
                    .contains("/write?db=a")
                    .doesNotContain("hunter2");
            assertThat(api.files().list(SharedFile.Kind.SECRET)).hasSize(1);
            String query;
            do {
                query = queries.poll(1, TimeUnit.MINUTES);
            } while ("db=a&p=former".equals(query));
            assertThat(query).isEqualTo("db=a&p=hunter2");
            world.run().belt(0, "monitor", "push", "off");
            assertThat(api.files().list(SharedFile.Kind.SECRET)).isEmpty();
        } finally {
            receiver.stop(0);
        }
    }

    @Test
    void aPasswordThatAnOlderBeltLeftInALabelIsNotInWhatEveryRoleReads() {
        try (var world = ServedWorld.in(folder, 1)) {
            ClusterClient api = world.served().nodes().api();
            api.cluster().setLabel("team", "shop");
            api.cluster().setLabel(PushAddress.LABEL, "http://127.0.0.1:1/write?db=a&p=hunter2");
            assertThat(api.documents().cluster().toString()).contains("hunter2");
            assertThat(api.documents().info().toString())
                    .contains("shop")
                    .doesNotContain("hunter2");
        }
    }

    @Test
    void whyEndsWithTheLastLogLineOfTheTaskThatFailed() {
        try (var world = ServedWorld.in(folder, 1)) {
            BeltRun run = world.run();
            TestCluster cluster = world.served().nodes();
            run.belt(
                    0,
                    "service",
                    "create",
                    "-d",
                    "--name",
                    "web",
                    "--restart-condition",
                    "none",
                    "hello");
            Await.until(
                    "a task runs",
                    () ->
                            cluster.api().tasks().list(Map.of()).stream()
                                    .anyMatch(TaskSummary::running));
            var task = cluster.tasks().running().getFirst();
            task.print("cannot open /data/shop.db");
            task.print("");
            task.exit(3);
            Await.until(
                    "it has failed",
                    () ->
                            cluster.api().tasks().list(Map.of()).stream()
                                    .noneMatch(TaskSummary::running));
            run.belt(0, "why", "web");
            assertThat(run.out).endsWith("  its last log line: cannot open /data/shop.db\n");
        }
    }
}
