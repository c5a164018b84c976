package belt.cli.command.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.command.dashboard.Frame.Area;
import belt.cli.command.dashboard.Frame.Page;
import belt.client.ClusterAddresses;
import belt.client.ClusterOverview;
import belt.client.ClusterOverview.Node;
import belt.client.ClusterOverview.Sample;
import belt.client.ClusterOverview.Service;
import belt.client.ClusterOverview.Trouble;
import belt.client.EventStream.Event;
import belt.client.NodeSummary;
import belt.core.json.JsonObject;
import belt.model.Availability;
import belt.model.NodeState;
import belt.model.Reachability;
import belt.model.health.ClusterProblem;
import belt.model.health.ProblemKind;
import belt.model.health.ServiceCause;
import belt.model.health.ServiceVerdict;
import belt.operations.diagnosis.dashboard.Board;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FrameTest {
    private static final Instant NOON = Instant.parse("2026-05-04T12:00:00Z");
    private static final String ESCAPES = "x\u001b[2J\u001b]0;owned\u0007";

    private static Node node(int number, String state, String message) {
        String manager = number > 3 ? "" : number == 1 ? "leader" : "reachable";
        Map<String, String> labels = Map.of("rack", number % 2 == 0 ? "b" : "a");
        return new Node(
                "n" + number,
                "web" + number,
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
                2,
                labels,
                List.of());
    }

    private static Board board(List<Node> nodes, Service... services) {
        var samples =
                List.of(
                        new Sample(NOON.minusSeconds(20), 5, 0, 4, 0),
                        new Sample(NOON.minusSeconds(10), 5, 1, 8, 3));
        var event =
                new Event(
                        NOON,
                        "node",
                        "update",
                        "n4",
                        Map.of("name", "web4", "state.old", "ready", "state.new", "down"),
                        JsonObject.empty());
        var verdicts = new HashMap<String, ServiceVerdict>();
        for (Service service : services) {
            Trouble trouble = service.trouble();
            if (trouble != null) {
                var finding = new ServiceVerdict.Finding(ServiceCause.CRASH_LOOP, trouble.error());
                verdicts.put(service.name(), new ServiceVerdict(List.of(finding)));
            }
        }
        var overview =
                new ClusterOverview(nodes, List.of(services), samples).withVerdicts(verdicts);
        return new Board("shop", 1, NOON, overview, List.of(event), null, "");
    }

    private static List<String> lines(Board board, Page page, int columns, int rows) {
        var area = new Area(columns, rows, false);
        return new Frame(board, page, 0, "", false, area, NOON, ZoneOffset.UTC).shown().lines();
    }

    @Test
    void fitsIntoASmallTerminal() {
        var nodes = new ArrayList<Node>();
        for (int i = 1; i <= 5; i++) {
            nodes.add(node(i, i == 4 ? "down" : "ready", i == 4 ? "heartbeat failure" : ""));
        }
        var trouble = new Trouble("api.2", "web4", "task: non-zero exit (1)", NOON);
        var api = new Service("api", "replicated", "shop/api:7", 3, 6, 0, 0, "", "", trouble);
        var web = new Service("web", "replicated", "nginx", 5, 5, 0, 2, "updating", "", null);
        assertThat(lines(board(nodes, web, api), Page.OVERVIEW, 80, 24))
                .containsExactly(
                        "shop  leader web1 of 3  nodes 5 (1 down)  tasks 8/11                        live",
                        "[1 overview]  2 nodes   3 services   4 paths   5 events   6 routes   7 volumes",
                        "✗ node web4 is down: heartbeat failure",
                        "  try: belt doctor web4",
                        "✗ api: 3 of 6 tasks running: it keeps restarting: task: non-zero exit (1)",
                        "  try: belt logs api",
                        "",
                        "rack=a  ■■■ 3",
                        "rack=b  ■✗ 2, 1 down",
                        "",
                        "api                   █████░░░░░ 3/6                          shop/api:7",
                        "web                   ██████████ 5/5          updating 2/5    nginx",
                        "last 20s  running ▄█  failed ▁█",
                        "12:00:00 node web4: state ready → down",
                        "",
                        "",
                        "",
                        "",
                        "",
                        "",
                        "",
                        "",
                        "",
                        "1-7 page  ↑↓ scroll  / filter  q quit");
    }

    @Test
    void thousandsOfNodesAreStillAMap() {
        List<Node> nodes =
                Stream.iterate(1, i -> i + 1)
                        .limit(5_000)
                        .map(i -> node(i, i == 4_711 ? "down" : "ready", ""))
                        .toList();
        assertThat(lines(board(nodes), Page.OVERVIEW, 80, 24))
                .anyMatch(line -> line.matches("rack=a  ■*✗■* 2500, 1 down"))
                .anyMatch(line -> line.matches("rack=b  ■* 2500"))
                .allMatch(line -> line.length() <= 80);
    }

    @Test
    void textOfOthersStaysText() {
        var service =
                new Service(
                        ESCAPES,
                        "replicated",
                        ESCAPES,
                        0,
                        1,
                        0,
                        0,
                        "",
                        "",
                        new Trouble(ESCAPES, ESCAPES, ESCAPES, NOON));
        Board board = board(List.of(node(1, "down", ESCAPES)), service);
        for (Page page : Page.values()) {
            assertThat(String.join("", lines(board, page, 120, 40)))
                    .doesNotContainPattern("\\p{Cntrl}");
        }
    }

    @Test
    void showsRoutesAndVolumesWithTheirProblems() {
        var overview =
                new ClusterOverview(
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(new ClusterOverview.Route("https://a.test/", "a.test", "/", "web")),
                        List.of(
                                new ClusterOverview.Volume(
                                        "data",
                                        "web1",
                                        false,
                                        Optional.of(NOON.minusSeconds(7200)))),
                        List.of(
                                new ClusterProblem(
                                        ProblemKind.ROUTE_NO_PROXY,
                                        "a.test/",
                                        "web",
                                        "no proxy",
                                        "",
                                        NOON),
                                new ClusterProblem(
                                        ProblemKind.BACKUP_FAILED,
                                        "data",
                                        "",
                                        "no backup",
                                        "",
                                        NOON)),
                        Map.of(),
                        ClusterAddresses.NONE);
        var board = new Board("shop", 1, NOON, overview, List.of(), null, "");
        assertThat(lines(board, Page.OVERVIEW, 80, 24)).contains("✗ no proxy", "✗ no backup");
        assertThat(lines(board, Page.ROUTES, 80, 24))
                .anyMatch(line -> line.matches("https://a.test/ +web +route-no-proxy"));
        assertThat(lines(board, Page.VOLUMES, 80, 24))
                .anyMatch(line -> line.matches("data +web1 +2h00m ago +backup-failed"));
    }
}
