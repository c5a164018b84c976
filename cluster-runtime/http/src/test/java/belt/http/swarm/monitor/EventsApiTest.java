package belt.http.swarm.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import belt.http.relay.Engine;
import belt.http.server.ApiServer;
import belt.http.server.ClientRights;
import belt.http.server.FollowerBudget;
import belt.http.server.Listener;
import belt.http.server.Router;
import belt.http.testkit.RawClient;
import belt.http.testkit.StoredCluster;
import belt.model.Availability;
import belt.model.Node;
import belt.model.NodeSpec;
import belt.model.NodeState;
import belt.model.NodeStatus;
import belt.model.state.GroupDecision;
import belt.store.Action;
import belt.store.Change;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EventsApiTest {
    @TempDir private Path folder;
    private final StoredCluster cluster = new StoredCluster();
    private final AtomicReference<Instant> now =
            new AtomicReference<>(Instant.ofEpochSecond(1_000));
    private final InstantSource clock = () -> Objects.requireNonNull(now.get());
    private final EventLog log = new EventLog(cluster, clock);

    private Node worker() {
        return cluster.store()
                .read(view ->
                        view.nodes().stream()
                                .filter(each -> each.description().hostname().equals("node2"))
                                .findFirst()
                                .orElseThrow());
    }

    private void change(long second, Availability availability) {
        now.set(Instant.ofEpochSecond(second));
        apply(second, availability);
    }

    private void apply(long second, Availability availability) {
        Node node = worker();
        var spec = new NodeSpec("", Map.of(), node.role(), availability);
        cluster.apply(
                Instant.ofEpochSecond(second),
                new Action.SetNodeSpec(node.id(), spec, node.meta().version()));
        log.refresh();
    }

    private ApiServer serve() {
        var router =
                new Router(
                        Set.of(),
                        new ClientRights(_ -> false, clock),
                        exchange -> exchange.empty(404));
        new EventsApi(cluster, Engine.none(), Map::of, log, new FollowerBudget(), clock)
                .addTo(router);
        return ApiServer.start(
                List.of(new Listener.Unix(folder.resolve("s"), "belt")),
                "Docker/0.1.0",
                Duration.ofMinutes(1),
                router);
    }

    private RawClient ask(String query) throws Exception {
        return RawClient.connect(folder.resolve("s"))
                .send(
                        "GET /events?"
                                + query
                                + " HTTP/1.1\r\nHost: docker\r\nConnection: close\r\n\r\n");
    }

    @Test
    void pastEventsAreThoseBetweenSinceAndUntil() throws Exception {
        log.refresh();
        change(1_010, Availability.PAUSE);
        change(1_020, Availability.DRAIN);
        change(1_030, Availability.ACTIVE);
        try (ApiServer _ = serve();
                RawClient client = ask("since=1015&until=1025")) {
            assertThat(client.rest())
                    .containsOnlyOnce("availability.new")
                    .contains("\"availability.new\":\"drain\"", "\"time\":1020,");
        }
    }

    @Test
    void newEventsFollowThePastOnesWithoutGapOrRepetition() throws Exception {
        log.refresh();
        change(1_010, Availability.PAUSE);
        try (ApiServer _ = serve();
                RawClient client = ask("since=1")) {
            assertThat(client.until("\"time\":1010,")).contains("\"availability.new\":\"pause\"");
            change(1_020, Availability.DRAIN);
            assertThat(client.until("\"time\":1020,")).containsOnlyOnce("availability.new");
        }
    }

    @Test
    void aDecisionOutlastsTheEventsOfThousandsOfNodes() throws Exception {
        log.refresh();
        cluster.apply(
                new Action.PutResource(
                        GroupDecision.KIND.encode(
                                GroupDecision.NAME,
                                new GroupDecision(
                                        Instant.parse("2026-05-04T10:00:00Z"),
                                        "w[1:9]",
                                        "adds w1")),
                        0));
        for (int i = 0; i < 1_500; i++) {
            change(1_010, i % 2 == 0 ? Availability.PAUSE : Availability.ACTIVE);
        }

        assertThat(cluster.store().<List<EventLog.Entry>>read(view -> log.upTo(view, true)))
                .hasSize(1_000)
                .first()
                .satisfies(first ->
                        assertThat(first.event().attributes())
                                .containsEntry("decision", "adds w1"));
    }

    @Test
    void aFollowerSeesANodeBecomeReady() {
        Node down = worker().withStatus(new NodeStatus(NodeState.DOWN, "heartbeat failure", ""));
        var back =
                new Change.OfNode(down, down.withStatus(new NodeStatus(NodeState.UNKNOWN, "", "")));

        Optional<ClusterEvent> event =
                cluster.store().read(view -> ClusterEvent.of(back, view, false));

        assertThat(event.orElseThrow().attributes())
                .containsEntry("state.old", "down")
                .containsEntry("state.new", "ready");
    }

    @Test
    void aClientIsToldIfEventsThatItAsksForWerePushedOut() throws Exception {
        log.refresh();
        change(1_010, Availability.DRAIN);
        for (int i = 0; i < 1_000; i++) {
            change(1_020, i % 2 == 0 ? Availability.PAUSE : Availability.ACTIVE);
        }
        try (ApiServer _ = serve();
                RawClient early = ask("since=1005&until=1006");
                RawClient late = ask("since=1015&until=1016")) {
            assertThat(early.rest()).contains("Belt-Events-Since: " + Instant.ofEpochSecond(1_010));
            assertThat(late.rest()).contains("200 OK").doesNotContain("Belt-Events-Since");
        }
    }

    @Test
    void aManagerThatHasRestartedDoesNotClaimToKnowWhatCameBefore() {
        Instant founded =
                cluster.store()
                        .read(view -> Objects.requireNonNull(view.cluster()).meta().createdAt());
        now.set(founded.plusSeconds(1));
        log.refresh();
        var restarted = new EventLog(cluster, clock);
        now.set(founded.plusSeconds(3_600));
        restarted.refresh();

        assertThat(log.completeSince()).isEqualTo(Instant.EPOCH);
        assertThat(restarted.completeSince()).isEqualTo(now.get());
    }

    @Test
    void aLeaderWhoseClockIsBehindLosesNoEvent() throws Exception {
        now.set(Instant.ofEpochSecond(5_000));
        log.refresh();
        try (ApiServer _ = serve();
                RawClient live = ask("since=5000")) {
            assertThat(live.until("200 OK")).isNotEmpty();
            apply(4_990, Availability.DRAIN);
            assertThat(live.until("\"time\":4990,")).containsOnlyOnce("availability.new");
        }
    }

    @Test
    void replayedEntriesKeepTheirTimesAndAreNoNews() throws Exception {
        now.set(Instant.ofEpochSecond(5_000));
        log.refresh();
        try (ApiServer _ = serve();
                RawClient live = ask("")) {
            assertThat(live.until("200 OK")).isNotEmpty();
            apply(1_200, Availability.DRAIN);
            apply(3_400, Availability.PAUSE);
            change(5_010, Availability.ACTIVE);
            assertThat(live.until("\"time\":5010,")).containsOnlyOnce("availability.new");
            try (RawClient past = ask("since=3000&until=4000")) {
                assertThat(past.rest())
                        .containsOnlyOnce("availability.new")
                        .contains("\"time\":3400,");
            }
        }
    }
}
