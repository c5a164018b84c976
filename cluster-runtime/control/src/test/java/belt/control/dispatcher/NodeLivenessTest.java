package belt.control.dispatcher;

import static org.assertj.core.api.Assertions.assertThat;

import belt.api.Message;
import belt.api.Protocol;
import belt.api.SessionMessage;
import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.model.Availability;
import belt.model.Dialect;
import belt.model.EngineDescription;
import belt.model.ManagerPeer;
import belt.model.MinimumVersion;
import belt.model.Node;
import belt.model.NodeCondition;
import belt.model.NodeDescription;
import belt.model.NodeId;
import belt.model.NodeSpec;
import belt.model.NodeState;
import belt.model.Role;
import belt.model.ServiceId;
import belt.model.Task;
import belt.model.TaskState;
import belt.store.Action;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NodeLivenessTest {
    private static final Duration PERIOD = Duration.ofSeconds(5);
    private static final long GRACE =
            PERIOD.multipliedBy(DispatcherSettings.DEFAULT.graceBeats()).toNanos();
    private static final long CHECK = Duration.ofSeconds(1).toNanos();
    private static final EngineDescription ENGINE =
            new EngineDescription("28.0.0", Map.of("disk", "ssd"), List.of());
    private static final EngineDescription NO_ENGINE =
            new EngineDescription("", Map.of(), List.of());

    private final SteppedCluster cluster = new SteppedCluster();
    private final NodeLiveness liveness =
            new NodeLiveness(cluster.store, cluster.log, DispatcherSettings.DEFAULT);
    private final Link link = new Link();
    private NodeId id = new NodeId("0");
    private long now;

    @BeforeEach
    void oneNode() {
        id = cluster.join(Specs.node("node1")).id();
        liveness.begin(now, PERIOD);
        greet();
        assertThat(state()).isEqualTo(NodeState.READY);
    }

    @Test
    void aSilentNodeIsDownUntilItGreets() {
        beSilent();
        assertThat(state()).isEqualTo(NodeState.DOWN);
        greet();
        assertThat(state()).isEqualTo(NodeState.READY);
    }

    @ParameterizedTest
    @CsvSource({"false, 21", "true, 26"})
    void theOnlyTaskOfALostNodeRunsElsewhereInTime(boolean wasLeader, int seconds) {
        cluster.lead();
        ServiceId web = cluster.create(Specs.replicated("web", 1));
        cluster.settle();
        NodeId other = cluster.join(Specs.node("node2")).id();
        cluster.alive.remove(id);
        if (wasLeader) {
            cluster.propose(
                    new Action.SetNodeRole(id, Role.MANAGER, new ManagerPeer("a:1", "a:2", "a:3")));
            liveness.watchManagers(id::equals);
            liveness.begin(now, PERIOD);
        }

        for (int i = 0; i < seconds; i++) {
            assertThat(cluster.running(web)).extracting(Task::nodeId).doesNotContain(other);
            now += CHECK;
            cluster.pass(Duration.ofNanos(CHECK));
            liveness.seen(other, now);
            liveness.check(now, PERIOD);
            cluster.settle();
        }

        assertThat(cluster.running(web)).extracting(Task::nodeId).containsExactly(other);
    }

    @Test
    void aSilentNodeIsDownWithAPeriodShorterThanTheChecks() {
        for (int i = 0; i < 3; i++) {
            now += CHECK;
            liveness.check(now, Duration.ofMillis(500));
        }

        assertThat(state()).isEqualTo(NodeState.DOWN);
    }

    @Test
    void aNodeThatCameBackCanGoDownAgain() {
        for (int i = 0; i < 3; i++) {
            beSilent();
            assertThat(state()).as("silence %s", i).isEqualTo(NodeState.DOWN);
            greet();
            assertThat(state()).as("greeting %s", i).isEqualTo(NodeState.READY);
        }
    }

    @Test
    void aGreetingWhileDownIsOnItsWayIntoTheLogWins() {
        cluster.log.atOnce(false);
        beSilent();
        greet();
        cluster.log.commitAll();
        assertThat(state()).isEqualTo(NodeState.READY);
    }

    @Test
    void aGreetingThatCannotBeWrittenIsAskedForAgain() {
        beSilent();
        cluster.log.atOnce(false);
        greet();
        cluster.log.lose();
        assertThat(state()).isEqualTo(NodeState.DOWN);
        assertThat(link.closed).isTrue();
        cluster.log.atOnce(true);
        greet();
        assertThat(state()).isEqualTo(NodeState.READY);
    }

    @Test
    void aSilenceThatCannotBeWrittenIsNoticedAgain() {
        cluster.log.atOnce(false);
        beSilent();
        cluster.log.lose();
        cluster.log.atOnce(true);
        assertThat(state()).isEqualTo(NodeState.READY);
        now += CHECK;
        liveness.check(now, PERIOD);
        assertThat(state()).isEqualTo(NodeState.DOWN);
    }

    @Test
    void theTimeInWhichTheLeaderWasStoppedDoesNotCount() {
        now += 10 * GRACE;
        liveness.check(now, PERIOD);
        assertThat(state()).isEqualTo(NodeState.READY);
        pass(NodeLiveness.OVERLOAD.plusSeconds(1), () -> {});
        assertThat(state()).isEqualTo(NodeState.DOWN);
    }

    @Test
    void aNodeWithExtraTimeIsSuspectedUnlessMostNodesAreSilent() {
        NodeId other = cluster.join(Specs.node("node2")).id();
        pass(PERIOD.multipliedBy(2), () -> liveness.seen(other, now));
        liveness.seen(id, now);
        assertThat(liveness.suspected()).isEmpty();

        pass(PERIOD.multipliedBy(4), () -> liveness.seen(other, now));
        assertThat(state()).isEqualTo(NodeState.READY);
        assertThat(liveness.suspected()).containsExactly(id);

        pass(PERIOD.multipliedBy(4), () -> {});
        assertThat(liveness.suspected()).isEmpty();
    }

    @Test
    void anOverloadedLeaderWaitsLongerButNotForEver() {
        checkLate();
        for (int i = 1; i < NodeLiveness.OVERLOAD_FACTOR; i++) {
            beSilent();
            assertThat(state()).isEqualTo(NodeState.READY);
            checkLate();
        }
        beSilent();
        assertThat(state()).isEqualTo(NodeState.DOWN);
    }

    @Test
    void theUsualGracePeriodReturnsAfterAnOverload() {
        checkLate();
        pass(NodeLiveness.OVERLOAD, () -> liveness.seen(id, now));
        beSilent();
        assertThat(state()).isEqualTo(NodeState.DOWN);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLeaderThatIsNewOrWasStoppedWaitsForItsNodesAsLongAsTheyKeepArriving(boolean stopped) {
        NodeId last = cluster.join(Specs.node("last")).id();
        List<NodeId> others = joinMany();
        if (stopped) {
            now += CHECK;
            liveness.check(now, PERIOD);
            now += GRACE;
            liveness.check(now, PERIOD);
        } else {
            liveness.begin(now, PERIOD);
        }
        greetInTurn(others);
        id = last;
        assertThat(state()).isNotEqualTo(NodeState.DOWN);

        beSilent();
        assertThat(state()).isEqualTo(NodeState.DOWN);
    }

    @Test
    void aNodeWhoseGreetingWasHandledTooLateIsStillAwaited() {
        NodeId early = id;
        List<NodeId> others = joinMany();
        liveness.begin(now, PERIOD);
        greet();
        greetInTurn(others);
        id = early;
        assertThat(state()).isNotEqualTo(NodeState.DOWN);

        beSilent();
        assertThat(state()).isEqualTo(NodeState.DOWN);
    }

    @Test
    void theLastOfTwoGreetingsCounts() {
        NodeDescription own = cluster.node(id).description();
        cluster.log.atOnce(false);
        greet(Specs.node("renamed").description());
        greet(own);
        cluster.log.commitAll();
        assertThat(cluster.node(id).description()).isEqualTo(own);
    }

    @Test
    void aNodeThatIsUpgradedMayBeSilentForLonger() {
        announceRestart();
        beSilent();
        assertThat(state()).isEqualTo(NodeState.READY);

        pass(RestartGrace.GRACE, () -> {});
        assertThat(state()).isEqualTo(NodeState.DOWN);
    }

    @Test
    void aWithdrawnAnnouncementProtectsTheNodeUntilItIsHeard() {
        announceRestart();
        beSilent();
        setLabels(Map.of());
        beSilent();
        assertThat(state()).isEqualTo(NodeState.READY);

        greet();
        liveness.seen(id, now);
        beSilent();
        assertThat(state()).isEqualTo(NodeState.DOWN);
    }

    @Test
    void anAnnouncementThatWasLeftBehindExpires() {
        announceRestart();
        pass(RestartGrace.VALID, () -> liveness.seen(id, now));

        beSilent();

        assertThat(state()).isEqualTo(NodeState.DOWN);
    }

    @Test
    void aShorterPeriodCountsOnceTheNodesCanKnowIt() {
        liveness.check(now, PERIOD.multipliedBy(4));
        beSilent();
        assertThat(state()).isEqualTo(NodeState.READY);

        pass(Duration.ofMinutes(1), () -> liveness.seen(id, now));
        beSilent();
        assertThat(state()).isEqualTo(NodeState.DOWN);
    }

    @Test
    void aNodeWhoseHeartbeatWasLateMayBeSilentForLongerForAWhile() {
        pass(PERIOD.plusSeconds(3), () -> {});
        liveness.seen(id, now);
        beSilent();
        beSilent();
        assertThat(state()).isEqualTo(NodeState.READY);

        pass(LateHeartbeats.MEMORY, () -> liveness.seen(id, now));
        beSilent();
        assertThat(state()).isEqualTo(NodeState.DOWN);
    }

    @Test
    void aNodeThatHasJustJoinedGetsLongerForItsFirstGreeting() {
        id = cluster.join(Specs.node("new")).id();
        cluster.store.resetSoft();
        beSilent();
        beSilent();
        assertThat(state()).isNotEqualTo(NodeState.DOWN);

        pass(PERIOD.multipliedBy(NodeLiveness.STARTING_BEATS), () -> {});
        assertThat(state()).isEqualTo(NodeState.DOWN);
    }

    @Test
    void aSlowLeaderThatIsNewWaitsLongerForItsNodes() {
        liveness.follow(time -> time.multipliedBy(3));
        liveness.begin(now, PERIOD);
        pass(Duration.ofSeconds(55), () -> {});
        assertThat(state()).isEqualTo(NodeState.READY);

        beSilent();
        assertThat(state()).isEqualTo(NodeState.DOWN);
    }

    @Test
    void aVerySlowLeaderWaitsLongerForEveryNode() {
        liveness.follow(time -> time.multipliedBy(4));
        liveness.seen(id, now);
        beSilent();
        assertThat(state()).isEqualTo(NodeState.READY);

        beSilent();
        assertThat(state()).isEqualTo(NodeState.DOWN);
    }

    @Test
    void aNewLeaderWaitsLongerForACrowdButNotForever() {
        IntStream.range(0, 1_000).forEach(i -> cluster.join(Specs.node("n" + i)));
        liveness.begin(now, PERIOD);
        pass(Duration.ofSeconds(100), () -> {});
        assertThat(state()).isNotEqualTo(NodeState.DOWN);
        assertThat(liveness.expectedCrowd()).isEqualTo(1_001);

        pass(Duration.ofSeconds(20), () -> {});
        assertThat(state()).isEqualTo(NodeState.DOWN);
        assertThat(liveness.expectedCrowd()).isZero();
    }

    @Test
    void anOverloadedLeaderThatHearsTheOthersFindsADeadNodeSoon() {
        List<NodeId> others = joinMany();
        liveness.seen(id, now);
        liveness.follow(time -> time.multipliedBy(8));
        checkLate();
        pass(Duration.ofSeconds(27), () -> others.forEach(each -> liveness.seen(each, now)));
        assertThat(state()).isEqualTo(NodeState.DOWN);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOverloadedLeaderDoesNotWaitForADeadPredecessor(boolean dead) {
        cluster.propose(
                new Action.SetNodeRole(id, Role.MANAGER, new ManagerPeer("a:1", "a:2", "a:3")));
        liveness.watchManagers(_ -> dead);
        liveness.follow(time -> time.multipliedBy(8));
        liveness.begin(now, PERIOD);
        checkLate();
        pass(Duration.ofSeconds(19), () -> {});
        assertThat(state() == NodeState.DOWN).isEqualTo(dead);
    }

    private void announceRestart() {
        setLabels(Map.of("belt.restarting", "1"));
    }

    private void setLabels(Map<String, String> labels) {
        Node node = cluster.node(id);
        var spec = new NodeSpec("", labels, node.role(), Availability.ACTIVE);
        cluster.log
                .propose(List.of(new Action.SetNodeSpec(id, spec, node.meta().version())))
                .join();
    }

    private void pass(Duration time, Runnable eachSecond) {
        for (long end = now + time.toNanos(); now < end; now += CHECK) {
            eachSecond.run();
            liveness.check(now, PERIOD);
        }
    }

    private void checkLate() {
        now += 3 * CHECK;
        liveness.check(now, PERIOD);
    }

    private void beSilent() {
        for (long end = now + GRACE + CHECK; now < end; now += CHECK) {
            liveness.check(now, PERIOD);
        }
        liveness.check(now, PERIOD);
    }

    @Test
    void aContainerStaysOnANodeThatReturnsBeforeItsEngineResponds() {
        greetWith(ENGINE, NodeDescription.IMAGES);
        cluster.lead();
        ServiceId web = cluster.create(Specs.replicated("web", 1).withDialect(Dialect.COMPOSE));
        cluster.settle();
        cluster.join(Specs.node("node2"));
        Task first = cluster.running(web).getFirst();

        greetWith(NO_ENGINE, NodeDescription.IMAGES);
        cluster.end(first, TaskState.FAILED);
        cluster.pass(Duration.ofSeconds(10));

        assertThat(cluster.tasks(web)).extracting(Task::nodeId).containsExactly(id, id);
    }

    @Test
    void aRestartOfBeltdKeepsTheLabelsOfTheEngine() {
        greetWith(ENGINE, NodeDescription.IMAGES);
        greetWith(
                new EngineDescription("", Map.of("rack", "7"), List.of()), NodeDescription.IMAGES);

        assertThat(cluster.node(id).description().engine().labels())
                .isEqualTo(Map.of("disk", "ssd", "rack", "7"));
    }

    @Test
    void aDeadOrRemovedEngineReplacesTheKnownOne() {
        greetWith(ENGINE, NodeDescription.IMAGES);
        greetWith(NO_ENGINE.dead("connection refused"), NodeDescription.IMAGES);
        assertThat(cluster.node(id).description().engine().isDead()).isTrue();

        greetWith(ENGINE, NodeDescription.IMAGES);
        greetWith(NO_ENGINE);
        assertThat(cluster.node(id).description().engine()).isEqualTo(NO_ENGINE);
    }

    @Test
    void conditionsArriveWithoutAGreetingAndTheLastOneStands() {
        List<NodeCondition> full =
                List.of(
                        new NodeCondition(
                                NodeCondition.Kind.STORAGE,
                                "No space left on device",
                                cluster.clock.instant()));
        liveness.reported(link, full);
        cluster.log.commitAll();
        assertThat(cluster.node(id).conditions()).isEqualTo(full);
        assertThat(state()).isEqualTo(NodeState.READY);

        liveness.reported(link, List.of());
        liveness.reported(link, full);
        cluster.log.commitAll();
        assertThat(cluster.node(id).conditions()).isEqualTo(full);

        greet(cluster.node(id).description().withConditions(List.of()));
        assertThat(cluster.node(id).conditions()).isEmpty();
    }

    private void greetWith(EngineDescription engine, String... features) {
        NodeDescription known = cluster.node(id).description();
        greet(
                new NodeDescription(
                        known.hostname(),
                        known.platform(),
                        known.resources(),
                        engine,
                        known.tls(),
                        known.beltVersion(),
                        Stream.concat(MinimumVersion.FEATURES.stream(), Stream.of(features))
                                .toList()));
    }

    private void greet() {
        greet(cluster.node(id).description());
    }

    private void greet(NodeDescription description) {
        Node node = cluster.node(id);
        var hello =
                new SessionMessage.Hello(
                        Protocol.OLDEST,
                        Protocol.VERSION,
                        description,
                        node.status().address(),
                        List.of());
        liveness.connected(node, hello, link, now);
        liveness.flush();
    }

    private NodeState state() {
        return cluster.node(id).status().state();
    }

    private final class Link implements NodeLink {
        private boolean closed;

        @Override
        public NodeId nodeId() {
            return id;
        }

        @Override
        public String remoteAddress() {
            return "10.0.0.1";
        }

        @Override
        public void send(Message message) {}

        @Override
        public void close() {
            closed = true;
        }
    }

    /// So many that greeting in turn takes longer than the grace period.
    private List<NodeId> joinMany() {
        return IntStream.range(0, 60)
                .mapToObj(i -> cluster.join(Specs.node("n" + i)).id())
                .toList();
    }

    private void greetInTurn(List<NodeId> nodes) {
        for (NodeId each : nodes) {
            id = each;
            greet();
            now += CHECK;
            liveness.check(now, PERIOD);
        }
    }

    @Test
    void anAnnouncedShutdownExpiresAlsoUnderANewLeader() {
        cluster.announceShutdown(id, true);
        beSilent();
        var next = new NodeLiveness(cluster.store, cluster.log, DispatcherSettings.DEFAULT);
        next.begin(now, PERIOD);
        next.check(now + NodeLiveness.REBOOT.toNanos(), PERIOD);
        assertThat(cluster.node(id).isExpectedBack()).isTrue();

        next.check(now + NodeLiveness.REBOOT.toNanos() + CHECK, PERIOD);

        assertThat(cluster.node(id).isExpectedBack()).isFalse();
        assertThat(state()).isEqualTo(NodeState.DOWN);
    }
}
