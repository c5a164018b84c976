package belt.operations.diagnosis.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import belt.client.WayReport.Attempt;
import belt.net.probe.Purpose;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Lost packets decide, and rules explain. The traces are in the form in which nft 1.0.6 prints them.
class WayCausesTest {
    private static final String FRAME_OUT =
            "oif \"eth0\" ip saddr 10.77.1.2 ip daddr 10.77.1.3 ip ttl 64 udp sport 40001 udp dport 4789";
    private static final String TO_TASK =
            "iif \"eth0\" oif \"belt0\" ip saddr 10.77.1.2 ip daddr 10.0.0.5 tcp sport 61507 tcp dport 80 tcp flags == syn";

    private final Answers answers = new Answers(3);

    private static String trace(String chain, String packet, String rule) {
        String verdict =
                rule.equals("policy drop")
                        ? rule + " "
                        : "rule " + rule + " # handle 7 (verdict drop)";
        return "== trace\ntrace id 0a1b2c3d "
                + chain
                + " packet: "
                + packet
                + "\ntrace id 0a1b2c3d "
                + chain
                + " "
                + verdict
                + "\n";
    }

    /// Port 8080 of node3, as a container there and node2 meet it.
    private void published(int fromInside, int fromPeer, Knock operator) {
        answers.node(3)
                .attempts
                .add(
                        new Attempt(
                                "published",
                                "docker0",
                                "10.77.1.3:8080/tcp",
                                "s1",
                                120,
                                fromInside,
                                0));
        answers.node(2)
                .attempts
                .add(new Attempt("published", "", "10.77.1.3:8080/tcp", "s1", 120, fromPeer, 0));
        answers.node(3).operator.put(8080, operator);
    }

    private Finding only(Cause cause, String... nodes) {
        List<Finding> findings = answers.diagnosis().findings();
        assertThat(findings).extracting(Finding::cause).containsExactly(cause);
        assertThat(findings.getFirst().nodes()).containsExactly(nodes);
        return findings.getFirst();
    }

    @Test
    void theSendersRuleIsTheSendersFault() {
        answers.frames(2, 3, 0).node(2).drops =
                trace(
                        "ip filter OUTPUT",
                        FRAME_OUT,
                        "udp dport 4789 counter packets 3 bytes 99 drop");
        Finding finding = only(Cause.DATA_PORT_CLOSED, "node2");
        assertThat(finding.evidence())
                .contains(
                        "node2 drops them in chain OUTPUT of table ip filter: udp dport 4789 drop");
        assertThat(finding.command())
                .isEqualTo(
                        "belt ssh node2 -- 'sudo iptables -I OUTPUT -p udp --dport 4789 -j ACCEPT'");
    }

    @Test
    void aFirewallsOwnProgramOpensIt() {
        String in = FRAME_OUT.replace("oif", "iif");
        answers.noFramesTo(3).node(3).drops =
                trace("ip filter INPUT", in, "policy drop") + "== ufw\n";
        assertThat(only(Cause.DATA_PORT_CLOSED, "node3").command())
                .isEqualTo("belt ssh node3 sudo ufw prepend allow 4789/udp");
        answers.node(3).drops =
                trace("inet firewalld filter_INPUT", in, "reject with icmpx admin-prohibited");
        assertThat(only(Cause.DATA_PORT_CLOSED, "node3").command())
                .contains("firewall-cmd --add-port=4789/udp");
    }

    @Test
    void lossIsStatedWithItsUncertainty() {
        assertThat(answers.lose(1, 3, 3).diagnosis().healthy()).isTrue();
        answers.lose(1, 3, 72).noConnectionsFrom(3).lose(2, 3, 72).node(3).reachesManager = false;
        assertThat(only(Cause.PACKETS_LOST, "node3").evidence())
                .containsExactly("node1, node2 → node3: 144 of 480 packets are lost (26–34%)");
    }

    @Test
    void aForwardDropInAnotherTableIsNamed() {
        published(0, 0, Knock.SILENT);
        answers.node(3).drops = trace("inet own NODEPORTS", TO_TASK, "tcp dport 80 drop");
        assertThat(only(Cause.FORWARD_BLOCKED, "node3").command())
                .contains("nft insert rule inet own NODEPORTS ct status dnat accept");
        assertThat(answers.diagnosis().deadPorts())
                .extracting(DeadPort::port)
                .containsExactly("8080/tcp");
    }

    @Test
    void aRuleAloneIsNoFinding() {
        published(120, 120, Knock.ACCEPTED);
        answers.node(3).drops =
                trace(
                        "inet own forward",
                        TO_TASK.replace("10.77.1.2", "203.0.113.9"),
                        "policy drop");
        assertThat(answers.diagnosis().healthy()).isTrue();
    }

    @Test
    void aPortThatOnlyTheNodeItselfReachesIsClosedInFrontOfIt() {
        published(120, 0, Knock.SILENT);
        assertThat(only(Cause.PUBLISHED_PORT_CLOSED, "node3").command())
                .isEqualTo("belt firewall apply");
    }

    @Test
    void aPortThatAdmitsSomeClientsIsNotJudged() {
        published(120, 120, Knock.SILENT);
        assertThat(answers.diagnosis().healthy()).isTrue();
        assertThat(answers.diagnosis().unknown())
                .singleElement()
                .asString()
                .startsWith("this machine → node3:8080/tcp: no response");
    }

    @Test
    void portsThatABrokenPathKillsAreNotReportedBesideIt() {
        published(60, 60, Knock.ACCEPTED);
        answers.noFramesTo(1);
        only(Cause.DATA_PORT_CLOSED, "node1");
    }

    @Test
    void theWayOutIsJudgedByWhatTheNodeReaches() {
        Answers.Of node = answers.node(3);
        node.attempts.add(new Attempt("outside", "docker0", "10.77.1.1:7946/tcp", "", 120, 0, 0));
        node.unmasqueraded.add("docker0");
        assertThat(answers.diagnosis().healthy()).isTrue();
        assertThat(answers.diagnosis().unknown())
                .singleElement()
                .asString()
                .contains("outbound access from containers on node3");
        node.attempts.add(new Attempt("outside", "", "10.77.1.1:7946/tcp", "", 120, 120, 120));
        only(Cause.ENGINE_RULES_MISSING, "node3");
    }

    @Test
    void legacyRulesAreKnownByTheirCounters() {
        String rules =
                "== %s\n*filter\n[%d:0] -A INPUT -p udp -m udp --dport 4789 -j DROP\n[9:0] -A INPUT -p tcp -j DROP\n";
        answers.noFramesTo(3).node(3).drops =
                rules.formatted("before", 10) + rules.formatted("after", 400);
        assertThat(only(Cause.DATA_PORT_CLOSED, "node3").command())
                .contains("iptables-legacy -D INPUT -p udp -m udp --dport 4789 -j DROP");
    }

    @Test
    void aLegacyRuleForInvalidPacketsIsNotBlamed() {
        String rules =
                """
                == %s
                *filter
                [%2$d:0] -A INPUT -m conntrack --ctstate INVALID -j DROP
                [%2$d:0] -A INPUT -m state --state INVALID -j DROP
                [%2$d:0] -A FORWARD -m conntrack --ctstate INVALID,NEW -j DROP
                """;
        var output =
                DropOutput.parse(
                        "node3", rules.formatted("before", 10) + rules.formatted("after", 400));
        assertThat(output.rules(4789))
                .extracting(DropRule::text)
                .containsExactly("-m conntrack --ctstate INVALID,NEW -j DROP");
    }

    @Test
    void aResolverIsAFindingOnlyIfOtherNodesResolve() {
        answers.node(3).attempts.add(new Attempt("names", "", "192.0.2.53", "", 2, 0, 0));
        assertThat(answers.diagnosis().healthy()).isTrue();
        answers.node(2).attempts.add(new Attempt("names", "", "192.0.2.54", "", 2, 2, 0));
        only(Cause.RESOLVER_FAILS, "node3");
    }

    @Test
    void silentNamesAndVirtualAddressesAreFound() {
        answers.node(3).attempts.add(new Attempt("names", "shop", "web", "", 2, 0, 0));
        only(Cause.NAMES_FAIL, "node3");
        answers.node(3)
                .attempts
                .set(0, new Attempt("virtual", "shop", "10.0.1.2:7946/tcp", "web", 120, 0, 0));
        assertThat(only(Cause.VIRTUAL_ADDRESS_SILENT, "node3").command())
                .isEqualTo("belt net explain web --from node3");
    }

    @Test
    void twoAnswersForAnAddressExplainASilentNode() {
        answers.silent.put("10.77.1.9", "node9");
        List<Finding> silent = List.of(Finding.of(Cause.NODE_SILENT, List.of("node9"), "refused"));
        answers.node(1).claims.put("10.77.1.9", List.of("aa"));
        answers.node(3).claims.put("10.77.1.9", List.of("cc")); // as a cloud's routers answer
        assertThat(answers.diagnosis(silent).findings())
                .extracting(Finding::cause)
                .containsExactly(Cause.NODE_SILENT);
        answers.node(2).claims.put("10.77.1.9", List.of("aa", "bb"));
        assertThat(answers.diagnosis(silent).findings())
                .extracting(Finding::cause)
                .containsExactly(Cause.ADDRESS_CONFLICT);
        assertThat(RequestVerdict.isWorthTesting(answers.diagnosis(silent)))
                .as("requests might reach the wrong machine")
                .isFalse();
    }

    @Test
    void aHostNameAsDataPathIsThatNodesFaultAlone() {
        answers.noFramesTo(3).noFramesFrom(3).node(3).dataPath = "server.example";
        only(Cause.ADDRESS_MISSING, "node3");
    }

    @Test
    void aShareOfLostConnectionsIsNeverHealthy() {
        published(120, 105, Knock.ACCEPTED);
        only(Cause.PACKETS_LOST, "node3");
        answers.node(2).drops =
                trace(
                        "inet own in",
                        "iif \"eth0\" ip saddr 10.77.1.3 ip daddr 10.77.1.2 tcp sport 8080 tcp dport "
                                + Purpose.PUBLISHED.port(1),
                        "ip saddr 10.77.1.3 numgen random mod 100 < 30 drop");
        assertThat(only(Cause.PACKETS_LOST, "node2").command())
                .isEqualTo("belt ssh node2 sudo nft delete rule inet own in handle 7");
    }

    @Test
    void aRuleAgainstAThirdNodeDoesNotExplainAPath() {
        answers.frames(2, 3, 0).node(2).drops =
                trace("inet own out", FRAME_OUT, "udp dport 4789 drop");
        answers.node(3).drops =
                trace(
                        "inet own in",
                        "iif \"eth0\" ip saddr 10.77.1.1 ip daddr 10.77.1.3 udp sport 50000 udp dport 4789",
                        "ip saddr 10.77.1.1 drop");
        only(Cause.DATA_PORT_CLOSED, "node2");
    }
}
