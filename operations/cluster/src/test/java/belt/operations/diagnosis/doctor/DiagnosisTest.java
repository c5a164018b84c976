package belt.operations.diagnosis.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import belt.client.NetworkFacts.Address;
import belt.client.NetworkFacts.Difference;
import belt.client.NetworkFacts.Overlap;
import belt.client.NetworkFacts.Usage;
import belt.client.NodeSummary;
import belt.client.WorkReport;
import belt.core.BeltException;
import belt.model.NodeCondition;
import belt.model.NodeCondition.Kind;
import belt.model.Reachability;
import belt.operations.Summaries;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/// Each fault leads to its cause and to no other.
class DiagnosisTest {
    /// @param evidence a part of it
    private record Case(
            String fault,
            Cause cause,
            String evidence,
            Consumer<Answers> inject,
            List<String> nodes) {
        Case(String fault, Cause cause, String evidence, Consumer<Answers> inject) {
            this(fault, cause, evidence, inject, List.of("node3"));
        }
    }

    private static void differs(Answers answers, String kind, String what) {
        answers.node(3).differences.add(new Difference(kind, "overlay network shop", what));
    }

    /// Another program has the port: nothing arrives, and nothing can be sent.
    private static void cut(Answers answers, String tunnel) {
        answers.noFramesTo(3).noFramesFrom(3).node(3).tunnel = tunnel;
        differs(answers, "refused", "the network cannot be made");
    }

    private static final List<Case> CASES =
            List.of(
                    new Case(
                            "4789/udp is dropped on the way in",
                            Cause.DATA_PORT_CLOSED,
                            "node1, node2, node4 → node3: VXLAN frames to 4789/udp are lost, other",
                            answers -> answers.noFramesTo(3)),
                    new Case(
                            "4789/udp is dropped on the way out",
                            Cause.DATA_PORT_CLOSED,
                            "node3 → node1, node2, node4: VXLAN frames",
                            answers -> answers.noFramesFrom(3)),
                    new Case(
                            "4789/udp is dropped both ways",
                            Cause.DATA_PORT_CLOSED,
                            "node3 ↔ node1, node2, node4: VXLAN frames",
                            answers -> answers.noFramesTo(3).noFramesFrom(3)),
                    new Case(
                            "4789/udp is dropped between two nodes",
                            Cause.DATA_PORT_CLOSED,
                            "node1 → node3: VXLAN frames",
                            answers -> answers.frames(1, 3, 0)),
                    new Case(
                            "51821/udp is dropped between two sites",
                            Cause.SITE_UNREACHABLE,
                            "node3 ↔ node1, node2, node4: WireGuard on 51821/udp gets no response",
                            answers -> answers.cutOffSiteOf(3)),
                    new Case(
                            "51820/udp is dropped",
                            Cause.ENCRYPTED_PORT_CLOSED,
                            "node3 ↔ node1, node2, node4: WireGuard on 51820/udp gets no response",
                            answers -> answers.noWireGuardOf(3)),
                    new Case(
                            "a full disk",
                            Cause.DISK_FULL,
                            "node3 has 1 MiB free for /var/lib/belt",
                            answers -> answers.node(3).freeBytes = 1 << 20),
                    new Case(
                            "2378/tcp is closed",
                            Cause.RAFT_PORT_CLOSED,
                            "no leader is known to node3, although other managers have one",
                            answers ->
                                    answers.managers = new ManagerCauses(List.of("node3"), 3, 3)),
                    new Case(
                            "the other managers are gone",
                            Cause.NO_QUORUM,
                            "no leader is known to node3; 2 of the 3 managers",
                            answers ->
                                    answers.managers = new ManagerCauses(List.of("node3"), 1, 3)),
                    new Case(
                            "a full disk stops a manager's log",
                            Cause.DISK_FULL,
                            "node3 has 0 MiB free",
                            answers -> {
                                answers.node(3).freeBytes = 0;
                                answers.managers = new ManagerCauses(List.of("node3"), 3, 3);
                            }),
                    new Case(
                            "a network card fills in wrong checksums",
                            Cause.CHECKSUMS_WRONG,
                            "node3 → node1, node2, node4: pings arrive through the tunnel",
                            answers -> answers.onlyPingsFrom(3)),
                    new Case(
                            "another program is using 4789/udp",
                            Cause.DATA_PORT_TAKEN,
                            "socat (pid 7) is using 4789/udp on node3",
                            answers -> {
                                cut(answers, "port-taken");
                                answers.node(3).holder = "socat (pid 7)";
                            }),
                    new Case(
                            "7946 is closed",
                            Cause.PROBE_PORT_CLOSED,
                            "node1, node2, node4 → node3: 7946/udp is closed",
                            answers -> answers.noProbesTo(3)),
                    new Case(
                            "2377 is closed",
                            Cause.MANAGER_PORT_CLOSED,
                            "node2, node3, node4 → node1: no connection to 10.77.1.1:2377",
                            answers ->
                                    List.of(2, 3, 4)
                                            .forEach(each ->
                                                    answers.node(each).reachesManager = false),
                            List.of("node1")),
                    new Case(
                            "all is dropped on the way in",
                            Cause.UNREACHABLE,
                            "node1, node2, node4 → node3: nothing arrives",
                            answers -> answers.noFramesTo(3).noProbesTo(3).noConnectionsFrom(3)),
                    new Case(
                            "a hop passes 1400 bytes",
                            Cause.LARGE_PACKETS_LOST,
                            "node3 ↔ node4: packets of 1400 bytes arrive, those of 1500 are lost",
                            answers -> answers.frames(3, 4, 1400).frames(4, 3, 1400)),
                    new Case(
                            "an interface has a smaller MTU",
                            Cause.LARGE_PACKETS_LOST,
                            "eth0 of node3 has an MTU of 1400, the networks need 1500",
                            answers -> {
                                Answers.Of node = answers.node(3);
                                node.addresses.set(0, new Address("eth0", "10.77.1.3/16", 1400));
                                answers.frames(3, 1, 1400).frames(3, 2, 1400).frames(3, 4, 1400);
                            }),
                    new Case(
                            "the advertised address belongs to another node",
                            Cause.ADDRESS_MISSING,
                            "advertises 10.77.1.2, which belongs to node2; it has 10.77.1.3 on eth0",
                            answers -> {
                                answers.node(3).dataPath = "10.77.1.2";
                                answers.noFramesFrom(3).noFramesTo(3).noProbesTo(3);
                            }),
                    new Case(
                            "the wrong one of two interfaces is advertised",
                            Cause.WRONG_INTERFACE,
                            "advertises 192.168.9.3/24 on eth1; the others are on the network of eth0",
                            answers -> {
                                answers.node(3)
                                        .addresses
                                        .add(new Address("eth1", "192.168.9.3/24", 1500));
                                answers.node(3).dataPath = "192.168.9.3";
                                answers.noFramesFrom(3).noFramesTo(3).noProbesTo(3);
                            }),
                    new Case(
                            "the kernel does not support VXLAN",
                            Cause.NO_VXLAN,
                            "node3 reports: Unknown device type.",
                            answers -> {
                                cut(answers, "unsupported");
                                answers.node(3).error = "Unknown device type.";
                            }),
                    new Case(
                            "the kernel refuses the tunnel",
                            Cause.TUNNEL_REFUSED,
                            "node3 reports: Cannot allocate memory",
                            answers -> {
                                cut(answers, "failed");
                                answers.node(3).error = "Cannot allocate memory";
                            }),
                    new Case(
                            "conntrack is full",
                            Cause.CONNECTIONS_FULL,
                            "node3 uses 65536 of 65536 entries",
                            answers -> {
                                answers.node(3).connections = new Usage(65_536, 65_536, 0);
                                answers.noFramesTo(3).noProbesTo(3);
                            }),
                    new Case(
                            "the neighbour table is full",
                            Cause.NEIGHBOURS_FULL,
                            "node3 uses 1024 of 1024 entries",
                            answers -> {
                                answers.node(3).neighbours = new Usage(1024, 1024, 7);
                                answers.noFramesFrom(3);
                            }),
                    new Case(
                            "ip_forward is off",
                            Cause.SETTING_CHANGED,
                            "net.ipv4.ip_forward is 0, not 1",
                            answers ->
                                    differs(answers, "setting", "net.ipv4.ip_forward is 0, not 1")),
                    new Case(
                            "a link is down",
                            Cause.LINK_CHANGED,
                            "down",
                            answers -> differs(answers, "link", "its bridge is down")),
                    new Case(
                            "the nft table was flushed",
                            Cause.RULE_CHANGED,
                            "12 entries",
                            answers ->
                                    differs(answers, "rule", "12 entries, such as chain ip pre")),
                    new Case(
                            "FORWARD has the policy DROP and no rule of belt",
                            Cause.FORWARD_DROPPED,
                            "the policy is DROP",
                            answers -> differs(answers, "forward", "and the policy is DROP")),
                    new Case(
                            "a rule of the administrator drops all",
                            Cause.FORWARD_BLOCKED,
                            "comes before belt's rules",
                            answers -> differs(answers, "blocked", "comes before belt's rules")),
                    new Case(
                            "a forwarding entry is stale",
                            Cause.ENTRY_CHANGED,
                            "forwarding 02:42:0a:32:00:15",
                            answers -> differs(answers, "entry", "forwarding 02:42:0a:32:00:15")),
                    new Case(
                            "the kernel refuses a network",
                            Cause.KERNEL_REFUSES,
                            "File exists",
                            answers -> differs(answers, "refused", "File exists")),
                    new Case(
                            "a subnet overlaps with a route",
                            Cause.SUBNET_OVERLAP,
                            "network shop has 10.0.1.0/24, but node3 reaches 10.0.0.0/16",
                            answers ->
                                    answers.node(3)
                                            .overlaps
                                            .add(
                                                    new Overlap(
                                                            "shop", "10.0.1.0/24", "10.0.0.0/16"))),
                    new Case(
                            "a clock is wrong",
                            Cause.CLOCK_OFF,
                            "node3 is 3600 s behind the others",
                            answers -> answers.node(3).ahead = Duration.ofHours(-1)),
                    new Case(
                            "a machine is a copy of another one",
                            Cause.SAME_IDENTITY,
                            "node2 is node id2",
                            answers -> {
                                answers.node(3).id = "id2";
                                answers.node(3).dataPath = "10.77.1.2";
                                answers.noFramesTo(3).noProbesTo(3);
                            },
                            List.of("node2", "node3")));

    @TestFactory
    Stream<DynamicTest> aFaultLeadsToItsCauseAndToNoOther() {
        return CASES.stream()
                .map(each ->
                        DynamicTest.dynamicTest(
                                each.fault(),
                                () -> {
                                    var answers = new Answers(4);
                                    each.inject().accept(answers);
                                    List<Finding> findings = answers.diagnosis().findings();
                                    assertThat(findings)
                                            .extracting(Finding::cause)
                                            .containsExactly(each.cause());
                                    Finding finding = findings.getFirst();
                                    assertThat(finding.nodes()).isEqualTo(each.nodes());
                                    assertThat(String.join("\n", finding.evidence()))
                                            .contains(each.evidence());
                                    assertThat(finding.command())
                                            .startsWith("belt ")
                                            .doesNotContain("NODE", "SIZE", "DEVICE");
                                }));
    }

    /// The other causes say that a node could not be examined, are about one service ({@link PacketWayTest}), or
    /// about lost packets ({@link WayCausesTest}).
    @Test
    void everyCauseHasItsCase() {
        Set<Cause> tested = EnumSet.noneOf(Cause.class);
        CASES.forEach(each -> tested.add(each.cause()));
        assertThat(EnumSet.range(Cause.NODE_SILENT, Cause.CLOCK_OFF))
                .filteredOn(each -> !tested.contains(each))
                .containsExactly(
                        Cause.NODE_SILENT,
                        Cause.NODE_LOCKED,
                        Cause.NODE_FAILED,
                        Cause.NODE_OUTDATED,
                        Cause.CHECKS_FAIL,
                        Cause.NO_NETWORKS,
                        Cause.ADDRESS_REWRITTEN,
                        Cause.UNTRACKED,
                        Cause.MISROUTED,
                        Cause.WRONG_NEIGHBOUR,
                        Cause.IPSEC_DROPS,
                        Cause.RULE_DROPS,
                        Cause.TRAFFIC_CONTROL_DROPS,
                        Cause.REQUESTS_FAIL,
                        Cause.PACKETS_LOST,
                        Cause.ENGINE_RULES_MISSING,
                        Cause.PUBLISHED_PORT_CLOSED,
                        Cause.NO_WAY_OUT,
                        Cause.VIRTUAL_ADDRESS_SILENT,
                        Cause.NAMES_FAIL);
    }

    private static WorkReport report(String container, String detail, Kind... kinds) {
        return new WorkReport(
                container,
                detail,
                Stream.of(kinds)
                        .map(kind -> new NodeCondition(kind, "as seen", Instant.EPOCH))
                        .toList());
    }

    private static List<Finding> findings(Answers answers, Map<String, WorkReport> reports) {
        return answers.diagnosis(
                        new WorkCheck(reports, Map.of(), Duration.ofSeconds(30))
                                .findings(List.of()))
                .findings();
    }

    @Test
    void aTrialContainerIsAFindingUnlessItsCauseIsKnown() {
        var answers = new Answers(4);
        answers.node(4).freeBytes = 0;
        List<Finding> findings =
                findings(
                        answers,
                        Map.of(
                                "node1", report("pending", "starting the container"),
                                "node2", report("pending", "starting the container", Kind.ENGINE),
                                "node3", report("skipped", ""),
                                "node4",
                                        report(
                                                "failed",
                                                "importing the image failed: no space",
                                                Kind.STORAGE)));
        assertThat(findings)
                .map(each -> each.cause() + " " + each.nodes())
                .containsExactly(
                        "DISK_FULL [node4]", "ENGINE_SILENT [node2]", "CONTAINER_FAILS [node1]");
        assertThat(findings.getLast().evidence())
                .containsExactly("node1: the engine is still starting the container after 30 s");
    }

    @Test
    void aConditionIsNoSecondFindingWhereItsCauseIsKnown() {
        var answers = new Answers(4);
        cut(answers, "port-taken");
        WorkReport stale = report("passed", "", Kind.NETWORK_STATE);
        assertThat(findings(answers, Map.of("node2", stale, "node3", stale)))
                .map(each -> each.cause() + " " + each.nodes())
                .containsExactly("DATA_PORT_TAKEN [node3]", "NETWORK_STATE_STALE [node2]");
    }

    @Test
    void aLongErrorOfTheEngineKeepsItsReason() {
        String error = "starting failed: " + "/a-long-path".repeat(40) + ": exit status 1";
        assertThat(findings(new Answers(1), Map.of("node1", report("failed", error))))
                .singleElement()
                .extracting(Finding::evidence)
                .asString()
                .contains("starting failed: ", "…", ": exit status 1");
    }

    @Test
    void olderNodesAreOneLineAndNoGap() {
        var old = new BeltException.NotFound(Cause.NO_TARGET, "page not found");
        var check =
                new WorkCheck(Map.of(), new TreeMap<>(Map.of("a", old, "b", old)), Duration.ZERO);
        assertThat(check.outdated()).singleElement().asString().contains("a", "b", "too old");
        assertThat(check.gaps()).isEmpty();
    }

    @Test
    void nothingIsFoundWhereNothingIsWrong() {
        for (int count : List.of(1, 2, 30)) {
            assertThat(new Answers(count).diagnosis().healthy()).isTrue();
        }
        var answers = new Answers(3);
        answers.node(2).hearsDatagrams = false; // Docker Swarm has the port
        answers.node(3).neighbours = new Usage(5000, 1024, 0); // permanent entries
        answers.node(3).ahead = Duration.ofSeconds(4);
        assertThat(answers.diagnosis().findings()).isEmpty();
    }

    @Test
    void independentCausesAreAllFoundTheFirstToMendFirst() {
        var answers = new Answers(4);
        answers.noFramesTo(2).noFramesTo(4).node(3).ahead = Duration.ofMinutes(5);
        List<Finding> findings = answers.diagnosis().findings();
        assertThat(findings)
                .extracting(Finding::cause)
                .containsExactly(Cause.DATA_PORT_CLOSED, Cause.CLOCK_OFF);
        assertThat(findings.getFirst().nodes()).containsExactlyInAnyOrder("node2", "node4");
    }

    @Test
    void aPathWithoutWireGuardIsNotShownAsOpen() {
        assertThat(new Answers(3).noWireGuardOf(3).diagnosis().paths())
                .allSatisfy(path ->
                        assertThat(path.state())
                                .isEqualTo(
                                        path.from().number() == 3 || path.to().number() == 3
                                                ? Path.State.UNENCRYPTED_ONLY
                                                : Path.State.OPEN));
    }

    @Test
    void everyLockedManagerIsToBeUnlocked() {
        List<Finding> locked =
                Stream.of("node1", "node2")
                        .map(node -> Finding.of(Cause.NODE_LOCKED, List.of(node), "locked"))
                        .toList();
        assertThat(Finding.merge(locked, false))
                .extracting(Finding::command)
                .containsExactly(
                        "belt --host node1 docker swarm unlock; belt --host node2 docker swarm unlock");
    }

    @Test
    void aManagerIsGoneIfNothingElseExplainsItsSilence() {
        List<NodeSummary> nodes =
                List.of(
                        manager("node1", "reachable"),
                        manager("node2", "unreachable"),
                        manager("node3", "unreachable"));
        assertThat(Finding.merge(ManagerCauses.gone(nodes, Set.of("node2")), false))
                .extracting(Finding::command)
                .containsExactly("belt node demote node3");
    }

    private static NodeSummary manager(String name, String reachability) {
        return Summaries.node(name)
                .id("id-" + name)
                .address("")
                .standing(
                        new NodeSummary.Standing(
                                false, Reachability.valueOf(reachability.toUpperCase(Locale.ROOT))))
                .build();
    }

    @Test
    void aSlowAnswerIsNoWrongClock() {
        var answers = new Answers(3);
        answers.node(3).ahead = Duration.ofSeconds(25);
        answers.node(3).uncertainty = Duration.ofSeconds(26);
        assertThat(answers.diagnosis().findings()).isEmpty();

        answers.node(3).ahead = Duration.ofSeconds(40);
        assertThat(answers.diagnosis().findings())
                .extracting(Finding::cause)
                .containsExactly(Cause.CLOCK_OFF);
    }

    @Test
    void whatANodeMissedThatMayHaveBegunLateProvesNothing() {
        var answers = new Answers(3).noFramesTo(3).noProbesTo(3);
        var lags = Map.of("node1", Duration.ofMillis(300), "node3", Duration.ofSeconds(6));
        var first = new ProbeRound(Duration.ofSeconds(3), lags, Map.of());
        assertThat(answers.diagnosis(first.doubts()).findings())
                .extracting(Finding::cause)
                .containsExactly(Cause.INCONCLUSIVE);

        var longer = new ProbeRound(first.nextWindow(), lags, Map.of());
        assertThat(answers.diagnosis(longer.doubts()).findings())
                .extracting(Finding::cause)
                .containsExactly(Cause.UNREACHABLE);
    }

    @Test
    void theFirstReportOfANodeWhoseRepeatedProbeFailedProvesNothing() {
        var answers = new Answers(3).noFramesTo(3).noProbesTo(3);
        Duration window = Duration.ofSeconds(10);
        for (Duration lag : List.of(Duration.ofSeconds(-5), Duration.ofSeconds(30))) {
            var round = new ProbeRound(window, Map.of("node3", lag), Map.of("node3", "timed out"));

            assertThat(answers.diagnosis(round.doubts()).findings())
                    .singleElement()
                    .satisfies(finding -> {
                        assertThat(finding.cause()).isEqualTo(Cause.INCONCLUSIVE);
                        assertThat(finding.evidence())
                                .containsExactly(
                                        "node3 did not complete a repeated probe: timed out");
                    });
            assertThat(round.nextWindow().equals(window)).isEqualTo(lag.isNegative());
        }
    }

    @Test
    void skippedPublishedPortsMakeTheDiagnosisIncomplete() {
        var answers = new Answers(3);
        assertThat(answers.diagnosis().complete()).isTrue();
        answers.node(2).portsSkipped = true;
        assertThat(answers.diagnosis().complete()).isFalse();
        assertThat(answers.diagnosis().unknown())
                .anyMatch(line -> line.startsWith("published ports were not tested"));
    }
}
