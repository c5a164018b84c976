package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// A cluster that the released belt has made is upgraded while its service answers. Its worker has the current engine.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class UpgradeIT {
    /// The commit whose nodes users have.
    private static final String LAST = "b595aec85d7bbbecf044d512391ac4d2da0a063f";

    /// `-Dbelt.released=d35f523` or `daee63d` starts from an earlier release. Those have no claimed volumes.
    private static final String RELEASED = System.getProperty("belt.released", LAST);

    private static final boolean FROM_LAST = LAST.startsWith(RELEASED);
    private static final String INGRESS_ROUTES = "ip route show table main root 10.0.0.0/16";
    private static final String VERSION = "0.2.0";
    private static final Path BUNDLES =
            Operator.CLONE.resolve("cluster-runtime/daemon/target/bundle");
    private static final List<String> NODES =
            List.of("manager1", "manager2", "manager3", "worker1");

    private Operator operator;
    private HostState before;

    @BeforeAll
    void needs(@TempDir Path folder) throws Exception {
        Needs.assumeMet();
        Needs.assumeProgram("restic");
        operator = new Operator(Operator.CLONE, folder);
        before = HostState.now();
    }

    private void makeAClusterWithTheReleasedBelt() throws Exception {
        operator.file(
                "demo.yaml",
                """
                cluster: demo
                provider: local
                machines:
                  - {name: "manager[1:3]", role: manager, size: 1gb}
                  - {name: worker1, size: 1gb}
                services:
                  web: {image: hello, replicas: 4, ports: ["8080:80"]}
                """);
        // Maven may have to fetch libraries
        String network = System.getenv().getOrDefault("HOST_NETWORK", "/proc/self/ns/net");
        String released =
                operator.run(
                                List.of(
                                        "nsenter",
                                        "--net=" + network,
                                        Operator.CLONE.resolve("dev/released").toString(),
                                        RELEASED))
                        .succeeds()
                        .out()
                        .strip();
        var old = new Operator(Path.of(released), operator.folder());
        if (FROM_LAST) {
            old.belt("cluster", "new", "--driver", "local", "demo").succeeds();
            old.belt("use", "demo").succeeds();
            // the released belt does not know this image
            operator.belt("create", "--bare", "--image", Images.currentEngine(), "1gb", "worker1")
                    .succeeds();
        }
        old.belt("up", "-y", "demo.yaml").succeeds();
        if (FROM_LAST) {
            backUpAVolume(old);
        }
    }

    private void backUpAVolume(Operator released) throws Exception {
        operator.file(
                "compose.yaml",
                """
                services:
                  db:
                    image: hello
                    volumes: ["data:/data"]
                    deploy: {placement: {constraints: [node.role==worker]}, restart_policy: {delay: 1s}, update_config: {monitor: 1s}}
                volumes:
                  data:
                    x-belt:
                      backup: {repository: /srv/backups, password: key, keep: 1, schedule: "0 0 29 2 *"}
                secrets: {key: {content: hunter2}}
                """);
        released.belt("stack", "deploy", "--resolve-image", "never", "shop").succeeds();
        inTheTask("echo one >/data/rows");
        released.belt("volume", "backup", "shop_data").succeeds();
        inTheTask("echo mistake >>/data/rows");
        assertThat(restoredRows()).as("restored before the upgrade").isEqualTo("one");
        inTheTask("echo two >>/data/rows");
    }

    /// The stack is not deployed again: its claim and its backup job are those that the released belt stored.
    private void theVolumeIsIntactAndRestorable() throws Exception {
        operator.belt("service", "update", "--force", "shop_db").succeeds();
        assertThat(inTheTask("busybox cat /data/rows")).isEqualTo("one\ntwo");
        assertThat(restoredRows()).isEqualTo("one");

        inTheTask("echo three >>/data/rows");
        operator.belt("volume", "backup", "shop_data").succeeds();
        inTheTask("echo four >>/data/rows");
        assertThat(restoredRows()).isEqualTo("one\nthree");
    }

    private String restoredRows() throws Exception {
        operator.belt("volume", "restore", "-y", "--accept-risk", "data-loss", "shop_data")
                .succeeds();
        return inTheTask("busybox cat /data/rows");
    }

    private String inTheTask(String command) throws Exception {
        return operator.belt("exec", "shop_db", "--", "sh", "-c", command).succeeds().out().strip();
    }

    @AfterAll
    void cleanUp() throws Exception {
        if (operator == null) {
            return; // skipped
        }
        operator.belt("down", "-y", "--accept-risk", "data-loss", "demo.yaml");
        Operator.eventually("nothing is left", () -> HostState.leftSince(before).isEmpty());
    }

    @Test
    void upgradesWhileTheServiceAnswers() throws Exception {
        makeAClusterWithTheReleasedBelt();
        // as the manual says for slow machines: the released leader waits for no restart
        operator.belt("docker", "swarm", "update", "--dispatcher-heartbeat", "20s").succeeds();
        List<String> tasks = runningTasks();
        List<String> addresses = addresses();
        if (RELEASED.startsWith("d35f523")) { // the release that left tasks open to neighbours
            assertThat(onNode("worker1", INGRESS_ROUTES)).isNotEmpty();
            assertThat(fromANeighbour()).isEqualTo("200");
        }
        // the first update of a released node closes its ports for some seconds
        var client = new SteadyClient(List.of(ip("worker1"), ip("manager1")), 8080);
        try (client) {
            operator.belt("manager", "upgrade", "-y").succeeds();
            String build = VERSION + commit();
            assertThat(versions())
                    .containsExactly(build, build, build, FROM_LAST ? "0.2.0" : "0.1.0");
            operator.belt("node", "upgrade", "-y").succeeds();
            assertThat(versions()).hasSameSizeAs(NODES).containsOnly(build);
        }

        assertThat(client.answers()).containsOnlyKeys(SteadyClient.OK);
        assertThat(runningTasks()).isEqualTo(tasks);
        String bundle = bundle();
        assertThat(onAllNodes("cat /opt/belt/current/.sha256"))
                .zipSatisfy(
                        NODES, (line, node) -> assertThat(line).matches(node + "\\W+" + bundle));
        assertThat(operator.belt("node", "upgrade").succeeds().out()).isEqualTo("nothing to do\n");
        assertThat(addresses()).isEqualTo(addresses);
        assertThat(onAllNodes(INGRESS_ROUTES)).isEmpty();
        assertThat(fromANeighbour()).isEqualTo("000");
        if (FROM_LAST) {
            theVolumeIsIntactAndRestorable();
        }
    }

    /// The status with which a task's own port answers this host, which is on the nodes' segment, through the task's node
    /// as its router; 000 if it does not.
    private String fromANeighbour() throws IOException, InterruptedException {
        String tasks = "docker service ps -f desired-state=running --format {{.Node}} web";
        String node =
                operator.belt(tasks.split(" ", -1))
                        .succeeds()
                        .out()
                        .lines()
                        .findFirst()
                        .orElseThrow();
        String task =
                onNode(
                        node,
                        "docker inspect -f '{{.NetworkSettings.Networks.ingress.IPAddress}}' $(docker ps -lq -f name=web -f status=running)");
        String route = task + " via " + ip(node);
        String script =
                """
                set -e
                ip route add %1$s
                curl -s -m 3 -o /dev/null -w '%%{http_code}' http://%2$s/ || true
                ip route del %1$s
                """
                        .formatted(route, task);
        return operator.run(List.of("sh", "-c", script)).succeeds().out().strip();
    }

    private List<String> versions() throws IOException, InterruptedException {
        return operator.belt("version", "--nodes")
                .succeeds()
                .out()
                .lines()
                .filter(line -> NODES.stream().anyMatch(line::startsWith))
                .sorted()
                .map(line -> line.split("\\s+")[1])
                .toList();
    }

    /// Those that the managers know, and those that the nodes are told to use.
    private List<String> addresses() throws IOException, InterruptedException {
        var inspect =
                new ArrayList<>(List.of("docker", "node", "inspect", "-f", "{{.Status.Addr}}"));
        inspect.addAll(NODES);
        var all =
                new ArrayList<>(
                        operator.belt(inspect.toArray(String[]::new))
                                .succeeds()
                                .out()
                                .lines()
                                .toList());
        all.addAll(
                onAllNodes("grep -E '^(advertise-addr|public-addr|site):' /etc/belt/beltd.yaml"));
        return all;
    }

    /// `+d35f5234`; there is one, since this is a clone.
    private static String commit() throws IOException {
        return "+" + Files.readString(BUNDLES.resolve("commit")).strip();
    }

    private String ip(String node) throws IOException, InterruptedException {
        return operator.belt("ip", node).succeeds().out().strip();
    }

    private List<String> runningTasks() throws IOException, InterruptedException {
        return operator.belt(
                        "docker",
                        "service",
                        "ps",
                        "-q",
                        "--no-trunc",
                        "--filter",
                        "desired-state=running",
                        "web")
                .succeeds()
                .out()
                .lines()
                .sorted()
                .toList();
    }

    private String onNode(String node, String command) throws IOException, InterruptedException {
        return operator.belt("ssh", node, "--", command).succeeds().out().strip();
    }

    /// The lines of all nodes, sorted; each begins with the name of its node.
    private List<String> onAllNodes(String command) throws IOException, InterruptedException {
        return onNode(String.join(",", NODES), command).lines().sorted().toList();
    }

    private static String bundle() throws IOException {
        try (var files = Files.newDirectoryStream(BUNDLES, "beltd-" + VERSION + "-*.sha256")) {
            return Files.readString(files.iterator().next()).split(" ")[0].strip();
        }
    }
}
