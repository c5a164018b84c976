package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.agent.describe.NodeDescriber;
import belt.client.TaskSummary;
import belt.daemon.testkit.TestNode;
import belt.model.NodeDescription;
import belt.model.UpdateStatus;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What belt does with nodes that are older than the minimum version.
@Tag("slow")
class MinimumVersionTest {
    private static final int REFUSED = 10;
    private static final String REFUSAL =
            "is older than 0.4.0, the oldest version that this belt supports";

    @Test
    void aWorkerThatReturnsKeepsItsTasksUntilItIsRepaired() throws Exception {
        try (HostedCluster cluster = HostedCluster.start(2, "swarm join node1 node2")) {
            cluster.belt("service create --name web --replicas 2 --update-monitor 10ms hello");
            List<String> kept = tasksOnNode2(cluster);
            assertThat(kept).hasSize(1);
            makeOutdated(cluster, "node2");

            assertThat(cluster.belt("node ls").out).contains("Impaired");
            assertThat(cluster.belt("node ls -o json").out)
                    .contains("outdated", "belt repair node2");
            assertThat(outputOf(cluster, "why node2"))
                    .contains("0.3.0 is older than 0.4.0", "belt repair node2");
            assertThat(outputOf(cluster, "doctor"))
                    .contains("node2 runs an unsupported version", "belt repair node2");
            assertRefused(cluster, "node2", "upgrade", "upgrade --plan", "node upgrade", "up");
            assertThat(outputOf(cluster, "node promote node2")).contains("cannot become a manager");
            assertThat(outputOf(cluster, "cluster rotate-keys operator-ca"))
                    .contains("older than 0.4.0", "belt repair node2");
            assertThat(cluster.node("node2").roleText()).isEqualTo("worker");

            cluster.belt("service scale web=4");
            cluster.belt("service create --name agent --mode global hello");
            assertThat(cluster.belt(1, "service update --env-add A=1 web").err)
                    .contains("belt repair node2");
            assertThat(
                            cluster.api()
                                    .services()
                                    .require("web")
                                    .updateStatus()
                                    .flatMap(UpdateStatus::findObstacle))
                    .isPresent();
            assertThat(tasksOnNode2(cluster)).isEqualTo(kept);

            repair(cluster, "node2");
            cluster.await(
                    "the global service runs on node2", () -> tasksOnNode2(cluster).size() == 2);
            assertThat(tasksOnNode2(cluster)).containsAll(kept);
        }
    }

    @Test
    void anOutdatedManagerIsOnlyRepaired() throws Exception {
        try (HostedCluster cluster = HostedCluster.startAlone()) {
            assertThat(cluster.belt(REFUSED, "upgrade --version 0.3.0").err)
                    .contains("the oldest supported version is 0.4.0");
            makeOutdated(cluster, "node1");

            assertRefused(
                    cluster,
                    "node1",
                    "upgrade",
                    "up",
                    "service ls",
                    "service create --name web hello");
            assertThat(cluster.api().services().list()).isEmpty();
            assertThat(cluster.belt("version --nodes").out).contains("0.3.0");

            repair(cluster, "node1");
            cluster.belt("service create --name web hello");
        }
    }

    private static void assertRefused(HostedCluster cluster, String node, String... commands)
            throws Exception {
        Files.writeString(
                cluster.folder().resolve("belt.yaml"),
                "{cluster: demo, provider: hosted, machines: [{name: node1, role: manager, size: 512mb}], services: {late: {image: hello}}}");
        cluster.release();
        for (String command : commands) {
            assertThat(cluster.belt(REFUSED, command).err)
                    .as(command)
                    .contains(
                            "beltd on " + node + " " + REFUSAL,
                            "upgrade with belt 0.4.0 first",
                            "belt repair " + node,
                            "restore a backup");
        }
        Files.delete(cluster.folder().resolve("belt.yaml"));
        assertThat(cluster.versions(List.of(node))).containsExactly("0.3.0");
        assertThat(cluster.api().services().find("late")).isEmpty();
    }

    private static void makeOutdated(HostedCluster cluster, String name) {
        TestNode node = cluster.hosts().nodes().node(name);
        node.machine().version("0.3.0").features(List.of("files", NodeDescription.NETWORKS));
        node.restart();
        cluster.hosts().nodes().awaitReady();
        cluster.await(name + " is outdated", () -> cluster.node(name).description().outdated());
    }

    private static void repair(HostedCluster cluster, String name) {
        cluster.hosts().nodes().node(name).machine().features(NodeDescriber.ON_NETWORKS);
        String version = cluster.release();
        cluster.belt("repair " + name);
        assertThat(cluster.versions(List.of(name))).containsExactly(version);
        cluster.hosts().nodes().awaitReady();
        cluster.await(name + " is supported", () -> !cluster.node(name).description().outdated());
    }

    private static String outputOf(HostedCluster cluster, String command) {
        BeltRun run = cluster.operator();
        run.run(HostedCluster.words(command));
        return run.out + run.err;
    }

    private static List<String> tasksOnNode2(HostedCluster cluster) {
        return cluster.api().tasks().list(Map.of("node", List.of("node2"))).stream()
                .filter(TaskSummary::running)
                .map(TaskSummary::id)
                .toList();
    }
}
