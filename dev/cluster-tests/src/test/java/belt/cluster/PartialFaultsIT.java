package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// One node of four fails halfway while requests and deployments go on. The seed orders the faults and gives each a role; any three
/// consecutive seeds try every fault in its roles. `-Dbelt.faults=REGEX` selects by fault and role, as in `runc hangs on the leader`.
@Tag("full")
class PartialFaultsIT extends SharedCluster {
    private static final int SEED = Integer.getInteger("belt.seed", 1);
    private static final List<String> ROLES = List.of("worker", "follower", "leader");
    private static final Duration CHANGES = Duration.ofSeconds(30);
    private static final Duration SERVICES = Duration.ofMinutes(2);
    private static final Duration REPORTS = Duration.ofMinutes(3);

    /// Prints each condition as the node's name and the kind.
    private static final String CONDITIONS =
            """
            for node in node{1..4}; do
                curl -sSf -m 10 --noproxy '*' --cacert $DOCKER_CERT_PATH/ca.pem --cert $DOCKER_CERT_PATH/cert.pem \\
                    --key $DOCKER_CERT_PATH/key.pem https://$%s:2376/nodes/$node |
                    { grep -o '"Kind":"[a-z-]*"' || true; } | cut -d '"' -f 4 | sed "s/^/$node /"
            done
            """;

    private final Terminal sh = new Terminal();
    private int trials;

    @Override
    List<String> programs() {
        return List.of("strace", "dnsmasq");
    }

    @Override
    void make() throws Exception {
        sh.open(operator);
        sh.createMachines();
        for (String node : Terminal.NODES) {
            sh.ssh(
                    node,
                    """
                    dnsmasq --conf-file=/dev/null --no-resolv --address=/#/ --bind-interfaces --listen-address=%1$s
                    echo nameserver %1$s >/etc/resolv.conf
                    """
                            .formatted(address(node)));
            // The machines' images have no strace, and may have another C library.
            sh.ok(
                    """
                    mkdir -p tracer
                    cp -L "$(command -v strace)" $(ldd "$(command -v strace)" | grep -o '/[^ ]*') tracer
                    tar -c tracer | belt ssh %s -- tar -xC /var/tmp
                    """
                            .formatted(node));
            sh.ok("belt ssh %1$s -- readlink /proc/1/ns/pid >%1$s.namespace".formatted(node));
        }
        sh.needCluster(3);
        sh.ok("docker service scale -d web=4");
        sh.awaitReplicas("web", 4);
    }

    @Override
    void remove() {
        sh.ok("belt rm -y --accept-risk data-loss,lose-quorum 'node[1:4]'");
    }

    @Override
    String portrait() {
        return operator.portrait(Terminal.NODES);
    }

    static Stream<Arguments> faults() {
        var draws = new ArrayList<>(IntStream.range(0, PartialFault.ALL.size()).boxed().toList());
        Collections.shuffle(draws, new Random(SEED));
        System.out.println("-Dbelt.seed=" + SEED);
        return draws.stream()
                .map(i -> Arguments.of(PartialFault.ALL.get(i), roleFor(i)))
                .filter(each ->
                        "%s on the %s"
                                .formatted(each.get())
                                .matches(System.getProperty("belt.faults", ".*")));
    }

    private static String roleFor(int fault) {
        return PartialFault.ALL.get(fault).equals(PartialFault.NO_DESCRIPTORS)
                ? "worker"
                : ROLES.get(Math.floorMod(fault + SEED, ROLES.size()));
    }

    @ParameterizedTest(name = "{0} on the {1}")
    @MethodSource("faults")
    void aNodeThatCannotWorkIsNamedAndAvoidedAndReturns(PartialFault fault, String role)
            throws Exception {
        String node = nodeIn(role);
        List<String> others = Terminal.NODES.stream().filter(each -> !each.equals(node)).toList();
        String manager = others.getFirst();
        String service = "trial" + ++trials;
        System.out.printf("%s on the %s, %s%n", fault, role, node);
        within(REPORTS, "a healthy cluster", CONDITIONS.formatted(manager), String::isEmpty);

        var client = new SteadyClient(others.stream().map(this::address).toList(), 8080);
        try (client) {
            inside(node, fault.inject());
            try {
                checkWhileFaulty(fault, node, manager, service);
            } finally {
                inside(node, fault.repair());
            }
            within(REPORTS, "the report to clear", CONDITIONS.formatted(manager), String::isEmpty);
            sh.ok(
                    create(
                            manager,
                            service + "-back",
                            "--constraint node.hostname==" + node + " -p 8082:80"));
            within(
                    SERVICES,
                    "a task on " + node,
                    "curl -sf -m 2 --noproxy '*' -o /dev/null $" + node + ":8082 && echo served",
                    "served"::equals);
        }
        if (!fault.harmsTasks()) {
            assertThat(client.answers()).containsOnlyKeys(SteadyClient.OK);
        }
        sh.ok("docker service rm $(docker service ls -q -f name=trial)");
        sh.awaitNodes();
    }

    @ParameterizedTest
    @ValueSource(strings = {"node4", "node1"})
    void withOneManagerPeersShowWhoDropsConnections(String node) throws Exception {
        sh.ok("docker service scale -d web=2");
        sh.needCluster(1);
        sh.ok(
                "docker service create -d --no-resolve-image --name everywhere --mode global -p 8083:80 hello");
        try {
            sh.awaitReplicas("everywhere", 4);
            inside(node, "count_knocks");
            within(
                    REPORTS,
                    "a probe of a peer",
                    "belt ssh %s -- nft list table inet knocks".formatted(node),
                    out -> !out.contains("packets 0 "));
            inside(node, PartialFault.DROPPED_CONNECTIONS.inject());
            try {
                within(
                        REPORTS,
                        "the report",
                        CONDITIONS.formatted("node1"),
                        (node + " connections")::equals);
            } finally {
                inside(
                        node,
                        "nft delete table inet knocks; "
                                + PartialFault.DROPPED_CONNECTIONS.repair());
            }
            within(REPORTS, "the report to clear", CONDITIONS.formatted("node1"), String::isEmpty);
        } finally {
            sh.ok("docker service rm everywhere");
            sh.needCluster(3);
            sh.ok("docker service scale -d web=4");
            sh.awaitReplicas("web", 4);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"leader", "leader follower"})
    void managersWithoutDescriptorsRestartAndAcceptChanges(String roles) throws Exception {
        List<String> nodes = Stream.of(roles.split(" ")).map(this::nodeIn).toList();
        String worker = nodeIn("worker");

        var client = new SteadyClient(List.of(address(worker)), 8080);
        try (client) {
            nodes.forEach(node -> inside(node, PartialFault.NO_DESCRIPTORS.inject()));
            for (String node : nodes) {
                within(
                        SERVICES,
                        "a restart of " + node,
                        "belt ssh %s -- cat /var/log/belt/beltd.log | grep 'cannot open a socket'; belt ssh %1$s -- 'prlimit --pid $(cat /run/belt/beltd.pid) --nofile --noheadings -o SOFT'"
                                .formatted(node),
                        out -> out.contains("Too many open files") && !out.matches("(?s).*\\s3"));
                within(
                        SERVICES,
                        "a change through " + node,
                        "timeout 8 docker -H tcp://$%s:2376 node update --label-add trial=%d %s"
                                .formatted(node, ++trials, worker),
                        worker::equals);
            }
            sh.awaitNodes();
        }
        assertThat(client.answers()).containsOnlyKeys(SteadyClient.OK);
        sh.awaitReplicas("web", 4);
    }

    private String nodeIn(String role) {
        String status =
                switch (role) {
                    case "leader" -> "Leader";
                    case "follower" -> "Reachable";
                    default -> "";
                };
        return sh.ok(
                "docker node ls --format '{{.Hostname}} {{.ManagerStatus}}' | sed -n 's/ "
                        + status
                        + "$//p' | tail -n 1");
    }

    private void checkWhileFaulty(PartialFault fault, String node, String manager, String service)
            throws InterruptedException {
        Deadline running = Deadline.in(SERVICES);
        // Four replicas are spread over all nodes, so one meets the fault before anybody knows of
        // it.
        within(
                CHANGES,
                "a change",
                "timeout 8 docker -H tcp://$%1$s:2376 service inspect %2$s >/dev/null || %3$s; echo accepted"
                        .formatted(
                                manager,
                                service,
                                create(manager, service, "--replicas 4 -p 8081:80")),
                out -> out.endsWith("accepted"));
        within(
                running.left(),
                "the new service",
                runningOn(manager, service),
                out -> out.lines().count() == 4);

        String conditions =
                within(
                        REPORTS,
                        "the report",
                        CONDITIONS.formatted(manager),
                        out ->
                                out.lines()
                                        .anyMatch(line ->
                                                line.matches(node + " (" + fault.kinds() + ")")));
        assertThat(conditions.lines()).allMatch(line -> line.startsWith(node + " "));
        Operator.Result why = sh.run("belt -n %s why %s".formatted(manager, node));
        System.out.println(why.out() + why.err());
        assertThat(why.out()).containsPattern("cannot|does not work|no progress|not answering");
        Operator.Result doctor = sh.run("belt doctor");
        System.out.println(doctor.out() + doctor.err());
        assertThat(doctor.code()).isNotZero();
        assertThat(doctor.out()).contains(node);

        if (conditions.lines().anyMatch(line -> !line.endsWith(" raft-log"))) {
            sh.ok(create(manager, service + "-later", "--replicas 4"));
            within(
                    SERVICES,
                    "a later service",
                    runningOn(manager, service + "-later"),
                    out -> out.lines().count() == 4);
            assertThat(
                            sh.ok(
                                    "on %s service ps --format '{{.Node}}' %s-later"
                                            .formatted(manager, service)))
                    .doesNotContain(node);
        }
    }

    private static String create(String manager, String service, String options) {
        return "timeout 8 docker -H tcp://$%s:2376 service create -q -d --no-resolve-image --name %s %s hello"
                .formatted(manager, service, options);
    }

    private static String runningOn(String manager, String service) {
        return "on %s service ps -f desired-state=running --format '{{.Node}} {{.CurrentState}}' %s | grep ' Running'"
                .formatted(manager, service);
    }

    private String address(String node) {
        return sh.ok("echo $" + node);
    }

    /// Runs a script in the namespaces of the machine, which it recognizes by the PID namespace that the machine itself has named.
    private void inside(String node, String script) {
        sh.ok(
                """
                process=$(find /proc -mindepth 3 -maxdepth 3 -path '/proc/*/ns/pid' -printf '%%l %%h\\n' 2>/dev/null |
                    grep -F "$(cat %s.namespace) " | cut -d / -f 3 | while read -r pid; do
                        ! grep -qs '^NSpid:.*\\s1$' /proc/$pid/status || echo $pid
                    done) || true
                nsenter -t "$process" -m -n -p -u -i -C -r -w env -i PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin bash -ec \\
                    "$(cat "$CLONE/dev/cluster-tests/src/test/resources/partial-faults.sh")"'
                %s'
                """
                        .formatted(node, script));
    }

    /// Repeats a script until it succeeds with the expected output, and returns that.
    private String within(Duration limit, String what, String script, Predicate<String> expected)
            throws InterruptedException {
        long begunNanos = System.nanoTime();
        Deadline deadline = Deadline.in(limit);
        while (true) {
            Operator.Result result = sh.run(script);
            if (result.code() == 0 && expected.test(result.out().strip())) {
                System.out.printf(
                        "  %s: %d s%n",
                        what, Duration.ofNanos(System.nanoTime() - begunNanos).toSeconds());
                return result.out().strip();
            }
            assertThat(deadline.pause(Duration.ofSeconds(2)))
                    .as("waiting for %s; last seen: %s", what, result)
                    .isTrue();
        }
    }
}
