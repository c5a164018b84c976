package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Faults that nobody listed: `belt doctor` is never healthy while the test's own probes fail, names no cause and no node that
/// is innocent, and its remedies mend.
@Tag("full")
class DoctorFaultsIT extends SharedCluster {
    private static final long SEED = Long.getLong("belt.seed", 1);
    private static final int DRAWS = Integer.getInteger("belt.draws", 6);

    /// One cause may hide another.
    private static final int MAX_REMEDIES = 4;

    private static final Pattern FINDING =
            Pattern.compile("(?m)^([\\w, ]+): .*\\n(?:  .*\\n)*?  fix: (.*)  \\[doctor\\.(\\S+)]");

    /// Prints the ways of a node on which one of ten connections fails: from outside, to a service by its name, out of a task.
    private static final String PROBES =
            """
            node=%s; other=$node1; [ $node != node1 ] || other=$node2
            for i in {1..10}; do curl -so /dev/null --connect-timeout 0.9 ${!node}:8080 || { echo published; break; }; done
            on $node exec $(on $node ps -qf name=each) sh -c '
                for i in $(seq 10); do timeout 0.9 nc each 80 -e true || { echo virtual; break; }; done
                for i in $(seq 10); do timeout 0.9 nc '$other' 22 -e true || { echo outside; break; }; done' 2>/dev/null
            """;

    private final Terminal sh = new Terminal();

    @Override
    void make() throws Exception {
        sh.open(operator);
        sh.createMachines();
        sh.needCluster(1);
        sh.ok(
                """
                belt network create tasks
                docker service create -d --no-resolve-image --name each --mode global --network tasks hello
                """);
        sh.awaitReplicas("each", 4);
        Terminal.NODES.forEach(node -> sh.ssh(node, "set -e\n" + ForeignFault.HARMLESS));
        sh.ok("belt exec 'node[1:4]' -- 'iptables -t mangle -F; iptables-save >/tmp/rules'");
        sh.await("belt doctor", ".*healthy: 4 nodes");
    }

    @Override
    void remove() {
        sh.ok("belt rm -y --accept-risk data-loss,lose-quorum 'node[1:4]'");
    }

    @Override
    String portrait() {
        return operator.portrait(Terminal.NODES);
    }

    static LongStream seeds() {
        return LongStream.range(SEED, SEED + DRAWS);
    }

    @ParameterizedTest(name = "-Dbelt.seed={0}")
    @MethodSource("seeds")
    void drawnFaultsAreFoundAndMended(long seed) throws InterruptedException {
        var random = new Random(new SplittableRandom(seed).nextLong());
        check(
                IntStream.range(0, random.nextInt(3) == 0 ? 2 : 1)
                        .mapToObj(i -> DrawnFault.draw(random, "fault" + i))
                        .toList());
    }

    static Stream<Named<DrawnFault>> others() {
        return Stream.of(
                Named.of(
                        "a route that discards",
                        new DrawnFault(
                                "node2", Set.of("unreachable"), "ip route add blackhole $node3")),
                Named.of(
                        "a node's address on another",
                        new DrawnFault(
                                "node2",
                                Set.of("address-conflict"),
                                "ip address add $node3/32 dev eth0")),
                Named.of(
                        "a firewall that admits SSH alone",
                        new DrawnFault(
                                "node3",
                                Set.of("api-port-closed"),
                                "nft 'table inet fault { chain c { type filter hook input priority 0; policy drop;"
                                        + " iifname != eth0 accept; ct state established accept; tcp dport 22 accept; }; }'")));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("others")
    void otherFaultsAreFoundAndMended(DrawnFault fault) throws InterruptedException {
        String inject = fault.inject().replace("$node3", sh.ok("echo $node3"));
        sh.ssh(fault.node(), inject);
        mend(List.of(fault), Set.copyOf(List.of(fault.node(), "node3")));
        sh.ssh(fault.node(), DrawnFault.RESTORE);
    }

    /// The seed chooses the nodes. `-Dbelt.faults=REGEX` selects faults by name.
    @Test
    void foreignFaultsAreProvenOrLocated() throws InterruptedException {
        var random = new Random(SEED);
        var softly = new SoftAssertions();
        for (ForeignFault fault : ForeignFault.ALL) {
            // Workers only: a node that loses its manager also loses its tasks.
            var workers = new ArrayList<>(Terminal.NODES.subList(1, 4));
            Collections.shuffle(workers, random);
            if (fault.name().matches(System.getProperty("belt.faults", ".*"))) {
                String report = examine(fault, workers.get(0), workers.get(1));
                System.out.println(fault.name() + " on " + workers.getFirst() + "\n" + report);
                softly.assertThat(
                                FINDING.matcher(report)
                                        .results()
                                        .map(each -> each.group(1) + " " + each.group(3))
                                        .toList())
                        .as(fault.name())
                        .containsExactly(workers.getFirst() + " " + fault.cause());
                softly.assertThat(report)
                        .as(fault.name())
                        .containsPattern("(?s)" + fault.evidence())
                        .doesNotContain("harmless", "192.0.2.", "198.51.100.");
            }
        }
        softly.assertAll();
        sh.await("belt doctor", ".*healthy: 4 nodes");
    }

    private String examine(ForeignFault fault, String node, String peer) {
        String variables =
                sh.ok(
                        "echo \"set -e; own=$%s peer=$%s spare=${node1%%.*}.250;\""
                                .formatted(node, peer));
        Consumer<String> run = fault.middlebox() ? sh::ok : script -> sh.ssh(node, script);
        run.accept(variables + fault.inject());
        try {
            Operator.Result doctor = sh.run("belt doctor");
            return doctor.out() + doctor.err();
        } finally {
            run.accept(variables + fault.undo());
        }
    }

    @Test
    void netExplainSeesAPortThatAnotherTableCloses() {
        sh.ssh(
                "node3",
                "nft 'table inet fault { chain c { type filter hook forward priority 0; tcp dport 80 drop; }; }'");
        assertThat(sh.fails(1, "belt net explain 8080 --from node3"))
                .containsPattern("client → node3\\s+broken")
                .contains("table inet fault: tcp dport 80 drop");
        sh.ssh("node3", DrawnFault.RESTORE);
    }

    @Test
    @UsesItUp
    void theEnginesFlushedRulesAreFound() throws InterruptedException {
        sh.ssh("node4", "iptables -t nat -F");
        assertThat(sh.ok(PROBES.formatted("node4"))).isEqualTo("outside");
        mend(List.of(new DrawnFault("node4", Set.of("engine-rules-missing"), "")), Set.of("node4"));
    }

    private void check(List<DrawnFault> faults) throws InterruptedException {
        faults.forEach(each -> sh.ssh(each.node(), each.inject()));
        Set<String> nodes = faults.stream().map(DrawnFault::node).collect(Collectors.toSet());
        mend(faults, nodes);
        nodes.forEach(node -> sh.ssh(node, DrawnFault.RESTORE));
    }

    /// Follows the doctor's advice until it finds nothing; then nothing may be wrong.
    private void mend(List<DrawnFault> faults, Set<String> guilty) throws InterruptedException {
        Set<String> causes =
                faults.stream().flatMap(each -> each.causes().stream()).collect(Collectors.toSet());
        var story = new StringBuilder(faults.toString());
        for (int remedies = 0; ; remedies++) {
            Operator.Result doctor = sh.run("belt doctor");
            story.append("\n").append(doctor.out());
            if (doctor.code() == 0) {
                assertThat(remedies).as("%s", story).isPositive();
                break;
            }
            List<MatchResult> findings = FINDING.matcher(doctor.out()).results().toList();
            assertThat(findings).as("%s%n%s", story, doctor).isNotEmpty();
            assertThat(remedies).as("%s", story).isLessThan(MAX_REMEDIES);
            for (MatchResult each : findings) {
                assertThat(each.group(3)).as("%s", story).isIn(causes);
                assertThat(each.group(1).split(", ")).as("%s", story).isSubsetOf(guilty);
            }
            String remedy = findings.getFirst().group(2);
            sh.ok(remedy.startsWith("belt ssh ") ? remedy : remedy + " -y");
            // as time would: machines remember for a minute who answered for an address
            sh.ok("ip neigh flush all; belt exec 'node[1:4]' -- ip neigh flush dev eth0");
            sh.awaitNodes();
            sh.awaitReplicas("each", 4);
        }
        System.out.println(story);
        for (String node : guilty) {
            assertThat(sh.ok(PROBES.formatted(node))).as("%s: %s", node, story).isEmpty();
        }
    }
}
