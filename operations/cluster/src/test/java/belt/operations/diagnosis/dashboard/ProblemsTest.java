package belt.operations.diagnosis.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import belt.client.ClusterAddresses;
import belt.client.ClusterOverview;
import belt.client.ClusterOverview.Node;
import belt.client.ClusterOverview.Service;
import belt.client.NodeSummary;
import belt.model.Availability;
import belt.model.NodeState;
import belt.model.Reachability;
import belt.model.health.ClusterProblem;
import belt.model.health.ProblemKind;
import belt.model.health.ServiceCause;
import belt.model.health.ServiceVerdict;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ProblemsTest {
    private static final Instant NOW = Instant.parse("2026-05-04T12:00:00Z");

    private static Node node(String name, String state, String manager) {
        String message = state.equals("down") ? "heartbeat failure" : "";
        return new Node(
                name,
                name,
                NodeState.valueOf(state.toUpperCase(Locale.ROOT)),
                message,
                Availability.ACTIVE,
                manager.isEmpty()
                        ? null
                        : new NodeSummary.Standing(
                                manager.equals("leader"),
                                manager.equals("unreachable")
                                        ? Reachability.UNREACHABLE
                                        : Reachability.REACHABLE),
                0,
                Map.of(),
                List.of());
    }

    private static List<String> ofWeb(long running, ServiceCause cause, String detail) {
        var web = new Service("web", "replicated", "x", running, 3, 0, 0, "", "", null);
        var verdict = new ServiceVerdict(List.of(new ServiceVerdict.Finding(cause, detail)));
        return of(
                new ClusterOverview(List.of(), List.of(web), List.of())
                        .withVerdicts(Map.of("web", verdict)));
    }

    private static List<String> of(List<Node> nodes) {
        return of(new ClusterOverview(nodes, List.of(), List.of()));
    }

    private static List<String> of(ClusterOverview overview) {
        return new Board("c", 1, NOW, overview, List.of(), null, "")
                .problems().stream()
                        .map(each ->
                                (each.severe() ? "" : "notice ")
                                        + each.what()
                                        + " | "
                                        + each.why()
                                        + " | "
                                        + each.command())
                        .toList();
    }

    @Test
    void nodesWithOneReasonAreOneProblem() {
        List<Node> nodes =
                List.of(
                        node("a", "down", ""),
                        node("b", "down", ""),
                        node("c", "down", ""),
                        node("d", "down", ""),
                        node("e", "ready", ""));
        assertThat(of(nodes))
                .containsExactly(
                        "nodes a, b, c and 1 more are down | heartbeat failure | belt doctor a b c");
    }

    @Test
    void aLostManagerTellsWhatIsLeft() {
        Node leader = node("a", "ready", "leader");
        Node other = node("b", "ready", "reachable");
        Node lost = node("c", "ready", "unreachable");
        assertThat(of(List.of(leader, other, lost)))
                .containsExactly(
                        "manager c is unreachable from the leader | one more manager failure blocks all changes |"
                                + " belt node ls");
        assertThat(of(List.of(leader, other, lost, other, other)))
                .singleElement()
                .asString()
                .contains("the cluster can tolerate 1 more failure");
    }

    @Test
    void onlyAFailingVerdictIsSevere() {
        assertThat(ofWeb(2, ServiceCause.CRASH_LOOP, "exit 1"))
                .containsExactly(
                        "web: 2 of 3 tasks running | it keeps restarting: exit 1 | belt logs web");
        assertThat(ofWeb(3, ServiceCause.RESTARTED, "exit 1"))
                .containsExactly("notice web | it was restarted recently: exit 1 | belt logs web");
        assertThat(ofWeb(3, ServiceCause.UPDATING, "")).isEmpty();
        assertThat(ofWeb(1, ServiceCause.STARTING, ""))
                .containsExactly(
                        "notice service web is still starting | 1 of 3 tasks running | belt why web");
    }

    @Test
    void aCrashLoopIsOneProblem() {
        List<ClusterProblem> alerts =
                List.of(
                        new ClusterProblem(
                                ProblemKind.SERVICE_BELOW_REPLICAS,
                                "api",
                                "api",
                                "api lacks tasks",
                                "belt why api",
                                NOW),
                        new ClusterProblem(
                                ProblemKind.SERVICE_BELOW_REPLICAS,
                                "db",
                                "db",
                                "db lacks tasks",
                                "belt why db",
                                NOW),
                        new ClusterProblem(
                                ProblemKind.SERVICE_CRASH_LOOP,
                                "api",
                                "api",
                                "api loops",
                                "belt logs api",
                                NOW));
        assertThat(
                        of(
                                new ClusterOverview(
                                        List.of(),
                                        List.of(),
                                        List.of(),
                                        List.of(),
                                        List.of(),
                                        alerts,
                                        Map.of(),
                                        ClusterAddresses.NONE)))
                .containsExactly("db lacks tasks |  | belt why db", "api loops |  | belt logs api");
    }
}
