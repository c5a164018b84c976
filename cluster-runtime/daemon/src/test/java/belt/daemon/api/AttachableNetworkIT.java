package belt.daemon.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import belt.daemon.testkit.Await;
import belt.daemon.testkit.TestCluster;
import belt.daemon.testkit.TestNode;
import belt.http.testkit.PrivateEngine;
import belt.http.testkit.Program;
import belt.model.Network;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;

/// Containers of a real engine join a cluster network, which is a bridge of the engine in this test.
@TestInstance(Lifecycle.PER_CLASS)
class AttachableNetworkIT {
    private final TestCluster cluster = TestCluster.builder().start();
    private PrivateEngine engine;
    private TestNode node;

    @BeforeAll
    void start() throws Exception {
        String missing = PrivateEngine.missing();
        assumeTrue(missing.isEmpty(), missing);
        engine = PrivateEngine.start();
        node = cluster.machine("node1");
        node.machine().engineSocket(engine.socket()).engineNetworks(this::bridge);
        node.start();
        node.init();
        run(
                "network",
                "create",
                "-d",
                "overlay",
                "--attachable",
                "--subnet",
                "10.9.0.0/24",
                "shop");
    }

    @AfterAll
    void stop() throws Exception {
        cluster.close();
        if (engine != null) {
            engine.stop();
        }
    }

    private String bridge(Network network) {
        try {
            String label = "belt.network=" + network.id();
            String present =
                    engine.docker("network", "ls", "-q", "--no-trunc", "--filter", "label=" + label)
                            .feed(new byte[0])
                            .await()
                            .out()
                            .strip();
            if (!present.isEmpty()) {
                return present;
            }
            Network.Subnet subnet = network.subnets().getFirst();
            Program.Result made =
                    engine.docker(
                                    "network",
                                    "create",
                                    "--label",
                                    label,
                                    "--subnet",
                                    subnet.range(),
                                    "--gateway",
                                    subnet.gateway(),
                                    network.spec().name())
                            .feed(new byte[0])
                            .await();
            assertThat(made.exit()).as(made.toString()).isZero();
            return made.out().strip();
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    private String run(String... arguments) throws Exception {
        var command = new ArrayList<>(List.of("docker"));
        command.addAll(List.of(arguments));
        Program.Result result =
                Program.start(
                                Map.of(
                                        "DOCKER_HOST",
                                        "unix://" + node.socket(),
                                        "DOCKER_CONFIG",
                                        engine.folder().toString()),
                                command)
                        .feed(new byte[0])
                        .await();
        assertThat(result.exit()).as(result.toString()).isZero();
        return result.out().strip();
    }

    private long attached() {
        return cluster.store().read(view -> (long) view.attachedContainers().size());
    }

    @Test
    void containersHaveTheClustersAddresses() throws Exception {
        assertThat(run("run", "--rm", "--network", "shop", "bb:1", "cat", "/etc/hosts"))
                .contains("10.9.0.2\t");
        assertThat(run("run", "--rm", "--network", "shop", "bb:1", "cat", "/etc/resolv.conf"))
                .contains("127.0.0.11");
        run(
                "run",
                "-d",
                "--name",
                "web",
                "--network",
                "shop",
                "--ip",
                "10.9.0.77",
                "bb:1",
                "sleep",
                "99");
        run("run", "-d", "--name", "late", "--network", "none", "bb:1", "sleep", "99");
        run("network", "disconnect", "none", "late");
        run("network", "connect", "--alias", "later", "shop", "late");
        assertThat(run("network", "inspect", "shop"))
                .contains("\"Scope\": \"swarm\"", "\"Name\": \"web\"", "\"10.9.0.77/24\"")
                .contains("\"Name\": \"late\"");
        assertThat(run("network", "ls", "--filter", "name=shop", "-q").lines()).hasSize(1);

        run("network", "disconnect", "shop", "late");
        // not through the API, like a user on the node
        engine.docker("rm", "-f", "web", "late").feed(new byte[0]).await();
        Await.until("the addresses are free", this::attached, count -> count == 0);
        assertThat(run("network", "rm", "shop")).isEqualTo("shop");
    }
}
