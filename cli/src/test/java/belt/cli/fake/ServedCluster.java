package belt.cli.fake;

import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.client.TaskSummary;
import belt.daemon.testkit.Await;
import belt.daemon.testkit.TestCluster;
import belt.daemon.testkit.TestNode;
import belt.model.Availability;
import belt.model.TaskState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// A real cluster whose leader node1 answers where the provider `fake` has its first machine. The workers node2, node3, … have
/// addresses that belt does not know, 127.98.0.2 and on, so it does not reach their APIs. Each task prints two lines.
public final class ServedCluster implements AutoCloseable {
    private final TestCluster cluster;

    private ServedCluster(TestCluster cluster) {
        this.cluster = cluster;
    }

    /// Starts it on a free port.
    ///
    /// @param folder the cluster's, whose operator CA signs the API's certificate; made if there is none yet
    /// @param nodes how many, with the leader
    public static ServedCluster start(Path folder, int nodes) {
        return start(folder, nodes, settings());
    }

    /// As above, with further settings.
    public static ServedCluster start(Path folder, int nodes, TestCluster.Builder settings) {
        TestCluster cluster =
                settings.managers(1).addresses("127.99.0.").operatorFolder(folder).start();
        for (int number = 2; number <= nodes; number++) {
            TestNode worker = cluster.machine("node" + number, "127.98.0." + number);
            worker.start();
            worker.join(cluster.leader(), cluster.workerToken());
        }
        cluster.awaitReady();
        return new ServedCluster(cluster);
    }

    /// The default settings.
    public static TestCluster.Builder settings() {
        return TestCluster.builder().heartbeat(Duration.ofSeconds(5));
    }

    /// For `BELT_API_PORT`.
    public int port() {
        return cluster.apiPort();
    }

    /// Its nodes and their tasks.
    public TestCluster nodes() {
        return cluster;
    }

    /// Waits until the cluster has done all that it was asked for, so that the next command always sees the same.
    public void awaitRest() {
        cluster.awaitReady();
        ClusterClient api = cluster.api();
        Await.until(
                "all services are as their specs say",
                () ->
                        api.services().list().stream()
                                .filter(each -> !rests(api, each))
                                .map(ServiceSummary::name)
                                .toList(),
                List::isEmpty);
    }

    private static boolean rests(ClusterClient api, ServiceSummary service) {
        List<String> id = List.of(service.id());
        long wanted =
                service.spec().global()
                        ? api.nodes().list().stream()
                                .filter(node -> node.availability() == Availability.ACTIVE)
                                .count()
                        : service.desired();
        List<TaskSummary> live =
                api.tasks().list(Map.of("service", id)).stream()
                        .filter(task ->
                                task.running()
                                        || List.of(TaskState.READY, TaskState.RUNNING)
                                                .contains(task.desired()))
                        .toList();
        List<String> current =
                api.tasks().list(Map.of("service", id, "_up-to-date", List.of("true"))).stream()
                        .map(TaskSummary::id)
                        .toList();
        return live.size() == wanted
                && live.stream()
                        .allMatch(task ->
                                task.running()
                                        && task.desired() == TaskState.RUNNING
                                        && current.contains(task.id()));
    }

    @Override
    public void close() {
        cluster.close();
    }
}
