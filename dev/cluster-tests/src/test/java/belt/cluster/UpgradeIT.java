package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// A cluster that the released belt has made is upgraded while its service answers. Its worker has the current engine.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("full")
class UpgradeIT {

    private static final String INGRESS_ROUTES = "ip route show table main root 10.0.0.0/16";
    private static final String INTERRUPTED = "interrupted belt node drain";
    private static final List<String> NODES =
            List.of("manager1", "manager2", "manager3", "worker1");

    private Operator operator;
    private HostState before;
    private @Nullable Running releasedAutoscaler;

    @BeforeAll
    void needs(@TempDir Path folder) throws Exception {
        Needs.assumeMet();
        Needs.assumeProgram("restic");
        Needs.assumeProgram("haproxy");
        Needs.assumeProgram("openssl");
        operator = new Operator(Operator.CLONE, folder);
        before = HostState.now();
    }

    /// @return the released belt, in the same folder
    private Operator makeAClusterWithTheReleasedBelt() throws Exception {
        operator.file(
                "demo.yaml",
                """
                cluster: demo
                provider: local
                machines:
                  - {name: "manager[1:3]", role: manager, size: 1gb}
                  - {name: worker1, size: 1gb}
                  - {name: 'pool[1:2]', min: 0, max: 1}
                services:
                  web: {image: hello, replicas: 4, ports: ["8080:80"]}
                """);
        var old = new Operator(Builds.released(operator), operator.folder());
        old.belt("cluster", "new", "--driver", "local", "demo").succeeds();
        old.belt("use", "demo").succeeds();
        old.belt("create", "--bare", "--image", Images.currentEngine(), "1gb", "worker1")
                .succeeds();
        old.belt("up", "-y", "demo.yaml").succeeds();
        interruptAnOperation(old);
        prepareTheProxy(old);
        backUpAVolume(old);
        old.belt("operator", "create", "ada", "--role", "admin").succeeds();
        releasedAutoscaler = old.begin("cluster", "autoscale");
        releasedAutoscaler.awaitErr(Pattern.compile("keeping 0 to 1 machines"));
        return old;
    }

    /// The proxy runs on the worker, which is the last node with the released version.
    private void prepareTheProxy(Operator released) throws Exception {
        released.belt("node", "update", "--label-add", "belt.proxy=true", "worker1").succeeds();
        run(
                "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=shop.test -addext subjectAltName=DNS:shop.test -out tls.crt -keyout tls.key");
    }

    /// Interrupts a drain while it waits for a task that is healthy only on the drained node.
    private void interruptAnOperation(Operator released) throws Exception {
        String pin = "node.hostname==manager3";
        output(
                released,
                "docker",
                "service",
                "create",
                "-q",
                "--no-resolve-image",
                "--name=stuck",
                "--constraint=" + pin,
                "--env=NODE={{.Node.Hostname}}",
                "--health-cmd=test $NODE = manager3",
                "--health-interval=1s",
                "--health-start-period=1h",
                "--update-monitor=1s",
                "hello");
        output(released, "docker", "service", "update", "-d", "--constraint-rm=" + pin, "stuck");
        Running drain = released.begin("node", "drain", "-y", "manager3");
        Operator.eventually("the drain is recorded", () -> operations(operator).contains("drain"));
        drain.terminate();
        drain.end();
        assertThat(operations(operator)).contains(INTERRUPTED);
        output(released, "service", "rm", "-y", "stuck");
        output(released, "node", "update", "--availability", "active", "manager3");
    }

    private static String operations(Operator belt) {
        return output(belt, "op", "ls", "-o", "template={{state}} {{command}}");
    }

    private static String output(Operator belt, String... words) {
        try {
            return belt.belt(words).succeeds().out();
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private void run(String command) throws Exception {
        operator.run(List.of(command.split(" "))).succeeds();
    }

    private String resources(String kind) {
        return output(
                operator,
                "ssh",
                "manager1",
                "--",
                "curl -sSf --unix-socket /run/docker.sock http://node/belt/v1/resources/" + kind);
    }

    /// The cluster's version and its stored labels.
    private String clusterSpec() {
        return output(
                operator,
                "docker",
                "info",
                "-f",
                "{{.Swarm.Cluster.Version.Index}} {{.Swarm.Cluster.Spec.Labels}}");
    }

    private void theCertificateIsServed() throws Exception {
        run(
                "curl -sSf --noproxy * --retry 10 --retry-all-errors --cacert tls.crt --resolve shop.test:443:"
                        + ip("manager1")
                        + " https://shop.test/");
    }

    /// The managers are upgraded, and the worker and the autoscaler still run the released version.
    private void theStateIsIntactForBothVersions(Operator released) throws Exception {
        assertThat(resources("certificate")).contains("belt-cert-shop.test");
        assertThat(clusterSpec()).doesNotContain("belt.op.", "belt.groups.");
        for (Operator belt : List.of(operator, released)) {
            assertThat(operations(belt)).contains(INTERRUPTED, "done belt manager upgrade");
            assertThat(output(belt, "why", "pool"))
                    .contains("min 0, max 1")
                    .doesNotContain("no controller");
            assertThat(output(belt, "up", "--plan", "demo.yaml")).doesNotContain("pool");
        }
        operator.belt("service", "update", "--force", "belt-proxy").succeeds();
        theCertificateIsServed();

        // This needs the operator CA from the mirror.
        var admin =
                new Operator(Operator.CLONE, operator.folder().resolve(".belt/demo/operators/ada"));
        admin.belt("operator", "create", "bob", "--role", "read").succeeds();
    }

    private void backUpAVolume(Operator released) throws Exception {
        operator.file(
                "compose.yaml",
                """
                services:
                  db:
                    image: hello
                    volumes: ["data:/data"]
                    x-belt: {routes: [{host: shop.test, certificate: tls, key: tls-key}]}
                    deploy: {placement: {constraints: [node.role==worker]}, restart_policy: {delay: 1s}, update_config: {monitor: 1s}}
                volumes:
                  data:
                    x-belt:
                      backup: {repository: /srv/backups, password: key, keep: 1, schedule: "0 0 29 2 *"}
                secrets: {key: {content: hunter2}, tls: {file: tls.crt}, tls-key: {file: tls.key}}
                """);
        released.belt("stack", "deploy", "--resolve-image", "never", "shop").succeeds();
        inTheTask("echo one >/data/rows");
        released.belt("volume", "backup", "shop_data").succeeds();
        inTheTask("echo mistake >>/data/rows");
        assertThat(restoredRows(released)).as("restored before the upgrade").isEqualTo("one");
        inTheTask("echo two >>/data/rows");
    }

    /// The stack is not deployed again: its claim and its backup job are those that the released belt stored.
    private void theVolumeIsIntactAndRestorable() throws Exception {
        operator.belt("service", "update", "--force", "shop_db").succeeds();
        assertThat(inTheTask("busybox cat /data/rows")).isEqualTo("one\ntwo");
        assertThat(restoredRows(operator)).isEqualTo("one");

        inTheTask("echo three >>/data/rows");
        // A repository on the node's own disk still gets the snapshot.
        assertThat(operator.belt("volume", "backup", "shop_data").err()).contains("own disk");
        inTheTask("echo four >>/data/rows");
        assertThat(restoredRows(operator)).isEqualTo("one\nthree");
    }

    private String restoredRows(Operator who) throws Exception {
        who.belt("volume", "restore", "-y", "--accept-risk", "data-loss", "shop_data").succeeds();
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
        if (releasedAutoscaler != null) {
            releasedAutoscaler.kill();
        }
        operator.belt("down", "-y", "--accept-risk", "data-loss", "demo.yaml");
        Operator.eventually("nothing is left", () -> HostState.leftSince(before).isEmpty());
    }

    @Test
    void upgradesWhileTheServiceAnswers() throws Exception {
        Operator released = makeAClusterWithTheReleasedBelt();
        String releasedVersion = versions().getLast();
        List<String> tasks = runningTasks();
        List<String> addresses = addresses();
        var client = new SteadyClient(List.of(ip("worker1"), ip("manager1")), 8080);
        try (client) {
            operator.belt("manager", "upgrade", "-y").succeeds();
            String build = Builds.VERSION + commit();
            assertThat(versions()).containsExactly(build, build, build, releasedVersion);
            theStateIsIntactForBothVersions(released);
            operator.belt("node", "upgrade", "-y").succeeds();
            assertThat(versions()).hasSameSizeAs(NODES).containsOnly(build);
        }

        assertThat(client.answers()).containsOnlyKeys(SteadyClient.OK);
        assertThat(runningTasks()).isEqualTo(tasks);
        String bundle = Builds.bundleDigest();
        assertThat(onAllNodes("cat /opt/belt/current/.sha256"))
                .zipSatisfy(
                        NODES, (line, node) -> assertThat(line).matches(node + "\\W+" + bundle));
        assertThat(operator.belt("node", "upgrade").succeeds().out()).isEqualTo("nothing to do\n");
        assertThat(addresses()).isEqualTo(addresses);
        assertThat(onAllNodes(INGRESS_ROUTES)).isEmpty();
        assertThat(fromANeighbour()).isEqualTo("000");
        String spec = clusterSpec();
        String status = resources("group-status");
        theVolumeIsIntactAndRestorable();
        theCertificateIsServed();
        Operator.eventually(
                "a heartbeat of the released autoscaler",
                () -> !resources("group-status").equals(status));
        assertThat(clusterSpec()).isEqualTo(spec);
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
        return "+" + Files.readString(Builds.BUNDLES.resolve("commit")).strip();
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
}
