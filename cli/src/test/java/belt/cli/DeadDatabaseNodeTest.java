package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.command.Exit;
import belt.daemon.testkit.FakeTask;
import belt.daemon.testkit.FakeTasks;
import belt.model.NodeId;
import belt.store.Action;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Deployments and rollbacks while the node with a database's volume is down.
@Tag("slow")
class DeadDatabaseNodeTest {
    private static final String CLUSTER_FILE =
            "cluster: demo\nprovider: hosted\nmachines: [{name: node1, role: manager}, {name: 'node[2:3]'}]\nproject: .\n";

    private static String composeFile(String db, String web) {
        return """
        name: shop
        services:
          db:
            image: registry.invalid/app
            command: %s
            volumes: ['data:/data']
            deploy: {update_config: {monitor: 1ms}, placement: {constraints: [node.role==worker]}}
          web:
            image: registry.invalid/app
            command: %s
            deploy: {mode: global, update_config: {monitor: 1ms}}
        volumes: {data: {}}
        """
                .formatted(db, web);
    }

    @Test
    @Tag("full")
    void theOtherServicesAreUpdatedAndRolledBack() throws Exception {
        try (var cluster = HostedCluster.start(3, "swarm join node1 'node[2:3]'")) {
            Files.writeString(cluster.folder().resolve("belt.yaml"), CLUSTER_FILE);
            up(cluster, Exit.DONE, "one", "one");
            String dead =
                    cluster.hosts().nodes().tasks().running().stream()
                            .filter(FakeTask.ofService("shop_db"))
                            .findFirst()
                            .orElseThrow()
                            .node();
            kill(cluster, dead);

            assertThat(up(cluster, Exit.PARTLY_FAILED, "one", "two").err)
                    .contains(
                            "shop_db is not running: its node is down",
                            "shop_web converged",
                            "skipped 1 of 3 nodes");
            assertThat(up(cluster, Exit.PARTLY_FAILED, "two", "three").err)
                    .contains("shop_db is not running", "shop_web converged");
            assertThat(cluster.belt(Exit.FAILED, "compose rollback --timeout 25s").err)
                    .contains("shop_db is not running");
        }
    }

    @Test
    void upFailsIfTheDeadNodeBlocksTheUpdateOfOtherReplicas() throws Exception {
        String compose =
                """
                name: shop
                services:
                  db:
                    image: registry.invalid/app
                    command: one
                    deploy:
                      replicas: 3
                      update_config: {parallelism: 1, monitor: 1ms}
                      placement: {max_replicas_per_node: 1}
                """;
        try (var cluster = HostedCluster.start(3, "swarm join node1 'node[2:3]'")) {
            Files.writeString(cluster.folder().resolve("belt.yaml"), CLUSTER_FILE);
            Files.writeString(cluster.folder().resolve("compose.yaml"), compose);
            cluster.belt("up");
            // Its pending task takes the first node that the update frees.
            kill(cluster, "node3");
            Files.writeString(
                    cluster.folder().resolve("compose.yaml"), compose.replace("one", "two"));

            assertThat(cluster.belt(Exit.FAILED, "up").err)
                    .contains("shop_db is not running", "1 of 3 tasks running");
        }
    }

    @Test
    void aRollbackEndsWhenTheNodeOfItsNewTaskDies() throws Exception {
        try (var cluster = HostedCluster.start(2, "swarm join node1 node2")) {
            cluster.belt(
                    "service create --name db --update-monitor 1ms --constraint node.role==worker hello");
            cluster.belt("service update --env-add MISTAKE=1 db");
            FakeTasks.Rule start =
                    cluster.hosts()
                            .nodes()
                            .tasks()
                            .hang(FakeTasks.Step.START, FakeTask.ofService("db"));
            var failure =
                    CompletableFuture.runAsync(
                            () -> kill(cluster, start.awaitTask().node()),
                            Thread::startVirtualThread);

            assertThat(cluster.belt(Exit.FAILED, "service update --rollback db --timeout 25s").err)
                    .contains("db is not running");
            failure.join();
        }
    }

    private static void kill(HostedCluster cluster, String dead) {
        cluster.host(dead).switchOff();
        Action down =
                new Action.SetNodeDown(
                        new NodeId(cluster.node(dead).id()), true, "heartbeat failure");
        cluster.hosts().nodes().leader().manager().raft().propose(List.of(down)).join();
    }

    private static BeltRun up(HostedCluster cluster, int exit, String db, String web)
            throws IOException {
        Files.writeString(cluster.folder().resolve("compose.yaml"), composeFile(db, web));
        return cluster.belt(exit, "up");
    }
}
