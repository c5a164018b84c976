package belt.daemon.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import belt.daemon.testkit.TestCluster;
import belt.daemon.testkit.TestNode;
import belt.http.testkit.Program;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/// The stock docker command on the socket of a node without an engine, which is in no cluster yet.
abstract class ClusterCli {
    @TempDir Path folder;
    @AutoClose final TestCluster cluster = TestCluster.builder().start();
    final TestNode node = cluster.add();

    @BeforeEach
    void requireDocker() {
        assumeTrue(
                Program.onPath("docker"),
                "the docker command is missing: apt-get install docker-cli");
    }

    /// For `DOCKER_HOST`.
    String host() {
        return "unix://" + node.socket();
    }

    /// Joins `node2` and `node3`.
    void addWorkers() {
        cluster.addWorker();
        cluster.addWorker();
    }

    Program.Result docker(String... arguments) throws Exception {
        return docker(Map.of(), arguments);
    }

    Program.Result dockerAt(TestNode other, String... arguments) throws Exception {
        return docker(Map.of("DOCKER_HOST", "unix://" + other.socket()), arguments);
    }

    private Program.Result docker(Map<String, String> more, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of("docker"));
        command.addAll(List.of(arguments));
        var environment = new HashMap<>(more);
        environment.putIfAbsent("DOCKER_HOST", host());
        environment.put("DOCKER_CONFIG", folder.toString());
        return Program.start(environment, command).feed(new byte[0]).await();
    }

    String run(String... arguments) throws Exception {
        return succeeded(docker(arguments));
    }

    /// As {@link #run}, with ids and tokens left as they are.
    String verbatim(String... arguments) throws Exception {
        Program.Result result = docker(arguments);
        assertThat(result.exit()).as(result.toString()).isZero();
        return result.out().strip();
    }

    /// As {@link #run}, with the requests of an older version of the API.
    String runAsOf(String version, String... arguments) throws Exception {
        return succeeded(docker(Map.of("DOCKER_API_VERSION", version), arguments));
    }

    private static String succeeded(Program.Result result) {
        assertThat(result.exit()).as(result.toString()).isZero();
        return result.out().replaceAll("\\b[a-z0-9]{25}\\b", "ID").strip();
    }

    String refusal(String... arguments) throws Exception {
        Program.Result result = docker(arguments);
        assertThat(result.exit()).as(result.toString()).isNotZero();
        return result.err().replaceAll("\\b[a-z0-9]{25}\\b", "ID").strip();
    }

    /// The client's message for a missing object. Clients before version 23 replace the daemon's message with their own.
    String notFound(String kind, String name) throws Exception {
        int version = Integer.parseInt(verbatim("--version").replaceFirst("\\D*(\\d+).*", "$1"));
        return version < 23 ? "No such " + kind + ": " + name : kind + " " + name + " not found";
    }

    static String squeezed(String table) {
        return table.replaceAll("(?m) +$", "").replaceAll(" {2,}", "  ");
    }
}
