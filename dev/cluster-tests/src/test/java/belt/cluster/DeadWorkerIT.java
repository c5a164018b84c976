package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Operates ten local machines that the last release has created, while one worker is dead and clients send requests. A step that fails is
/// recorded and the next one runs, so that one run reports all failures.
@Tag("full")
class DeadWorkerIT {
    private static final String DEAD = "worker7";
    private static final int PARTLY_FAILED = 9;

    @TempDir Path folder;
    private Operator operator;
    private final List<SteadyClient> clients = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();

    private interface Step {
        void run() throws Exception;
    }

    @BeforeEach
    void prepare() {
        Needs.assumeMet();
        operator = new Operator(Operator.CLONE, folder);
    }

    @Test
    void everyCommandWorksOnTheOtherNodesAndNoRequestIsLost() throws Exception {
        HostState before = HostState.now();
        try {
            create();
            operate();
        } finally {
            clients.forEach(SteadyClient::close);
            step(
                    "down",
                    () -> {
                        belt(0, "down -y --accept-risk data-loss");
                        Operator.eventually(
                                "nothing is left", () -> HostState.leftSince(before).isEmpty());
                    });
        }
        assertThat(failures).isEmpty();
        assertThat(clients)
                .allSatisfy(
                        client -> assertThat(client.answers()).containsOnlyKeys(SteadyClient.OK));
    }

    private void create() throws Exception {
        describe(7, "one");
        var released = new Operator(Builds.released(operator), folder);
        released.belt("up", "-y").succeeds();
        // The manual recommends this for slow machines, and ten of them share this host.
        released.belt("docker", "swarm", "update", "--dispatcher-heartbeat", "20s").succeeds();
        disconnect();
        Operator.becomes("replicas", () -> tasks().size(), 6);
        for (String node : List.of("manager1", "worker1")) {
            clients.add(new SteadyClient(List.of(belt(0, "ip " + node).out().strip()), 8080));
        }
    }

    private void operate() throws InterruptedException {

        keepingTasks(
                "doctor",
                () ->
                        assertThat(belt(1, "doctor").out())
                                .contains(DEAD + ": the node's API is not responding")
                                .containsOnlyOnce("[doctor."));
        keepingTasks(
                "manager upgrade",
                () -> {
                    belt(0, "manager upgrade -y");
                    assertThat(upgraded()).isEqualTo(3);
                });
        keepingTasks("up", () -> skipsTheDeadWorker("up -y"));
        step(
                "deployment",
                () -> {
                    List<String> old = tasks();
                    describe(7, "two");
                    skipsTheDeadWorker("up -y");
                    assertThat(tasks()).hasSize(6).doesNotContainAnyElementsOf(old);
                });
        keepingTasks("upgrade to a daemon that cannot start", this::upgradeToABrokenDaemon);
        keepingTasks(
                "upgrade",
                () -> {
                    skipsTheDeadWorker("upgrade -y");
                    assertThat(upgraded()).isEqualTo(9);
                    assertThat(belt(0, "ssh @all,!" + DEAD + " -- ls -A /opt/belt").out())
                            .doesNotContain(".replaced");
                });
        keepingTasks(
                "tune",
                () -> {
                    skipsTheDeadWorker("tune -y --nodes 3000");
                    assertThat(belt(0, "tune -y --nodes 3000 @all,!" + DEAD).err())
                            .contains("nothing to do");
                });
        keepingTasks(
                "rotate-keys",
                () -> {
                    Path ca = folder.resolve(".belt/demo/certs/ca.pem");
                    String old = Files.readString(ca);
                    skipsTheDeadWorker("cluster rotate-keys -y");
                    assertThat(Files.readString(ca)).doesNotContain(old.strip());
                    belt(0, "cert verify @all,!" + DEAD);
                });
        keepingTasks(
                "the dead worker returns",
                () -> {
                    belt(0, "machine kill " + DEAD);
                    belt(0, "start " + DEAD);
                    // It has missed the upgrade too.
                    belt(0, "repair -y " + DEAD);
                    Operator.becomes(DEAD, this::stateOfTheDeadWorker, "ready");
                    belt(0, "cluster rotate-keys -y --resume");
                    belt(0, "cert verify");
                });
        keepingTasks("it dies again", this::disconnect);
        step(
                "halving",
                () -> {
                    describe(2, "two");
                    belt(0, "up -y --accept-risk data-loss");
                    assertThat(belt(0, "ls -q").out().lines()).hasSize(5);
                    assertThat(belt(0, "node ls -q").out().lines()).hasSize(5);
                    assertThat(tasks()).hasSize(6);
                    assertThat(belt(0, "up -y").out()).contains("nothing to do");
                });
    }

    private void describe(int workers, String release) throws IOException {
        operator.file(
                "belt.yaml",
                """
                cluster: demo
                provider: local
                machines:
                  - {name: "manager[1:3]", role: manager, size: 1gb}
                  - {name: "worker[1:%d]", size: 1gb}
                services:
                  web:
                    image: hello
                    replicas: 6
                    ports: ["8080:80"]
                    constraints: [node.role==worker]
                    env: {RELEASE: %s}
                """
                        .formatted(workers, release));
    }

    /// The provider keeps reporting the machine as running, as a cloud does after a hardware failure. `up` would simply start a stopped one.
    private void disconnect() throws Exception {
        operator.belt(
                        "ssh",
                        DEAD,
                        "--",
                        "setsid sh -c 'sleep 2; ip link set eth0 down' </dev/null >/dev/null 2>&1 &")
                .succeeds();
        Operator.becomes(DEAD, this::stateOfTheDeadWorker, "down");
    }

    private void upgradeToABrokenDaemon() throws Exception {
        String build =
                """
                set -eu
                mkdir -p broken data/belt/bundle
                tar -C broken -xzf "$1"/beltd-"$2"-linux-"$(uname -m)".tar.gz
                printf '#!/bin/sh\\ntouch /var/tmp/broken-beltd\\nexit 1\\n' >broken/bin/beltd
                echo 9.9.9 >broken/VERSION
                archive=data/belt/bundle/beltd-9.9.9-linux-$(uname -m).tar.gz
                (cd broken && tar -c *) | gzip -1 >"$archive"
                sha256sum "$archive" >"$archive.sha256"
                """;
        operator.run(List.of("sh", "-c", build, "sh", Builds.BUNDLES.toString(), Builds.VERSION))
                .succeeds();
        String versions = "version --nodes -o template={{node}}={{beltd}}";
        String before = belt(PARTLY_FAILED, versions).out();
        Operator.Result result =
                operator.with(Map.of("XDG_DATA_HOME", folder.resolve("data").toString()))
                        .belt("upgrade", "-y", "--version", "9.9.9", "worker[1:6]");
        assertThat(result.code()).as(result.err()).isNotZero();
        assertThat(belt(0, "ssh worker[1:6] -- ls /var/tmp").out())
                .as(result.err())
                .containsOnlyOnce("broken-beltd");
        assertThat(belt(PARTLY_FAILED, versions).out()).isEqualTo(before);
    }

    private void keepingTasks(String name, Step step) throws InterruptedException {
        step(
                name,
                () -> {
                    List<String> before = tasks();
                    step.run();
                    assertThat(tasks()).as("the running tasks").isEqualTo(before);
                });
    }

    private void step(String name, Step step) throws InterruptedException {
        int earlier = failures.size();
        int lost = lostRequests();
        try {
            step.run();
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception | AssertionError e) {
            failures.add(name + ": " + e);
        }
        if (lostRequests() > lost) {
            failures.add(name + ": lost " + (lostRequests() - lost) + " requests");
        }
        List<String> own = failures.subList(earlier, failures.size());
        System.out.println(
                "step "
                        + name
                        + ": "
                        + (own.isEmpty() ? "passed" : own)
                        + "; responses "
                        + clients.stream().map(SteadyClient::answers).toList());
        if (!own.isEmpty()) {
            System.out.println(operator.portrait(List.of("manager[1:3],worker1," + DEAD)));
        }
    }

    private int lostRequests() {
        return clients.stream()
                .flatMap(client -> client.answers().entrySet().stream())
                .filter(each -> !each.getKey().equals(SteadyClient.OK))
                .mapToInt(Map.Entry::getValue)
                .sum();
    }

    private void skipsTheDeadWorker(String command) {
        String err = belt(PARTLY_FAILED, command).err();
        assertThat(err.substring(err.lastIndexOf("belt: ")))
                .contains(DEAD)
                .doesNotContainPattern("worker[1-6\\[]|manager[1-3\\[]");
    }

    /// The number of live nodes that have this clone's bundle.
    private long upgraded() throws IOException {
        String digest = Builds.bundleDigest();
        return belt(0, "ssh @all,!" + DEAD + " -- cat /opt/belt/current/.sha256")
                .out()
                .lines()
                .filter(line -> line.contains(digest))
                .count();
    }

    private String stateOfTheDeadWorker() {
        return belt(0, "docker node inspect -f {{.Status.State}} " + DEAD).out().strip();
    }

    /// The IDs of the running tasks.
    private List<String> tasks() {
        return belt(
                        0,
                        "docker service ps -f desired-state=running --format {{.ID}}={{.CurrentState}} web")
                .out()
                .lines()
                .filter(line -> line.contains("=Running"))
                .map(line -> line.substring(0, line.indexOf('=')))
                .sorted()
                .toList();
    }

    private Operator.Result belt(int exit, String command) {
        try {
            Operator.Result result = operator.belt(command.split(" ", -1));
            assertThat(result.code())
                    .as("belt %s%n%s%s", command, result.out(), result.err())
                    .isEqualTo(exit);
            return result;
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
