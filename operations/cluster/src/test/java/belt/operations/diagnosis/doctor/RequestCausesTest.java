package belt.operations.diagnosis.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.probe.Header;
import belt.core.probe.RequestProbe.Evidence;
import belt.core.probe.Sighting;
import belt.core.probe.Sighting.Layer;
import belt.core.probe.TestRequest.Kind;
import belt.core.probe.TestRequest.Result;
import belt.operations.diagnosis.doctor.CapturedRequest.Point;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// A request from node1 to node2 through VXLAN. `DoctorFaultsIT` covers the same reasoning with real kernels.
class RequestCausesTest {
    private static final int ID = 64_001;
    private static final RequestPath PATH =
            new RequestPath(Kind.TUNNEL, "node1", "198.18.0.1", "node2", "198.18.0.2", 63_999, "");
    private static final String DIRECT = "== route\n10.77.1.2 from 10.77.1.1 dev eth0\n";

    private final Answers answers = new Answers(3);
    private final List<Point> points = new ArrayList<>();

    /// @param progress at the sender, its node, the receiver's node and the receiver
    private void capture(boolean reply, int... progress) {
        for (int i = 0; i < progress.length; i++) {
            boolean sending = i < 2;
            boolean outer = i == 1 || i == 2;
            points.add(
                    new Point(
                            sending == reply ? "node2" : "node1",
                            new Sighting(
                                    ID,
                                    reply,
                                    outer ? Layer.NODE : Layer.TUNNEL,
                                    "",
                                    "eth0",
                                    sending,
                                    new Header(outer, "10.77.1.1", ID, "10.77.1.2", 4789),
                                    true,
                                    progress[i],
                                    1,
                                    false)));
        }
    }

    private Finding diagnose(Result result, String trace, String route) {
        Diagnosis probed = answers.diagnosis();
        Map<String, ExaminedNode> nodes =
                probed.paths().stream()
                        .map(Path::from)
                        .distinct()
                        .collect(Collectors.toMap(ExaminedNode::name, each -> each));
        var evidence =
                new Evidence(
                        List.of(),
                        trace,
                        "",
                        "5 xfrm XfrmOutPolBlock\n5 tc eth1 egress qdisc tbf 1:");
        var causes =
                new RequestCauses(
                        new CapturedRequest(PATH, ID, result, points),
                        nodes,
                        Map.of("node1", evidence, "node2", new Evidence(List.of(), "", "", "")),
                        Map.of());
        RequestFailure failure =
                causes.explain(
                        causes.query()
                                .map(each ->
                                        new RouteLookup(each, DropOutput.parse("node1", route))));
        List<Finding> findings =
                new RequestVerdict(probed, List.of(failure))
                        .diagnosis(List.of(), List.of(), true)
                        .findings();
        assertThat(findings).hasSize(1);
        return findings.getFirst();
    }

    @Test
    void lossAfterTheHandshakeIsLocatedBetweenTheNodes() {
        capture(false, 2, 2, 2, 2);
        capture(true, 14_000, 14_000, 1, 1);
        Finding finding = diagnose(Result.STALLED, "", "");
        assertThat(finding.cause()).isEqualTo(Cause.REQUESTS_FAIL);
        assertThat(finding.nodes()).containsExactly("node1", "node2");
        assertThat(finding.evidence().get(1))
                .startsWith("the server's packet was last seen on node2, leaving eth0");
    }

    @Test
    void aProvenRouteReplacesTheGuessOfAClosedPort() {
        answers.frames(1, 2, 0);
        capture(false, 1);
        Finding finding = diagnose(Result.NO_CONNECTION, "", DIRECT.replace("eth0", "tun0"));
        assertThat(finding.cause()).isEqualTo(Cause.MISROUTED);
        assertThat(finding.nodes()).containsExactly("node1");
    }

    @Test
    void rulesAndCountersOfOtherTrafficAreNotBlamed() {
        answers.frames(1, 2, 0);
        capture(false, 1);
        Finding finding =
                diagnose(
                        Result.NO_CONNECTION,
                        """
                        request 64001 ip raw OUTPUT rule notrack # handle 2 (verdict continue)
                        request 64001 ip t c rule ct status dnat comment "dnat to drop" # handle 3 (verdict continue)
                        request 64002 ip t c rule drop # handle 4 (verdict drop)
                        """,
                        DIRECT
                                + "== policies\nsrc 0.0.0.0/0 dst 192.0.2.0/24 dir out action block\n");
        assertThat(finding.cause()).isEqualTo(Cause.REQUESTS_FAIL);
        assertThat(finding.nodes()).containsExactly("node1");
    }

    @Test
    void aKillSwitchIsNamedButNotDeleted() {
        capture(false, 1);
        Finding finding =
                diagnose(
                        Result.NO_CONNECTION,
                        "request 64001 inet vpn out rule oifname != \"tun0\" drop # handle 4 (verdict drop)",
                        DIRECT);
        assertThat(finding.cause()).isEqualTo(Cause.RULE_DROPS);
        assertThat(finding.command()).doesNotContain("delete");
    }
}
