package belt.control.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.control.ops.MoveOps;
import belt.model.Availability;
import belt.model.Balance;
import belt.model.FailureAction;
import belt.model.Placement;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.TaskState;
import belt.model.UpdateOrder;
import belt.model.UpdateStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RebalancingTest {
    private static final Duration LONG = Duration.ofMinutes(3);

    private final SteppedCluster cluster = new SteppedCluster();
    private int joined;

    private void join(int count) {
        for (int i = 0; i < count; i++) {
            joined++;
            cluster.join(
                    Specs.node(
                            "node" + joined,
                            Map.of("zone", joined <= 2 ? "a" : "b"),
                            Specs.resources(4, 4096)));
        }
        if (cluster.loops().isEmpty()) {
            cluster.lead();
        }
        cluster.settle();
    }

    private ServiceId create(ServiceSpec spec) {
        ServiceId id = cluster.create(spec);
        cluster.pass(Duration.ofSeconds(1));
        return id;
    }

    private Balance plan() {
        return cluster.store
                .read(view -> new Rebalancing(view, Set.of(), cluster.clock.instant()))
                .plan();
    }

    private void begin(Balance balance) {
        balance.moves().stream()
                .collect(
                        Collectors.groupingBy(
                                Balance.Move::service,
                                Collectors.toMap(Balance.Move::task, Balance.Move::target)))
                .forEach(
                        new MoveOps(cluster.store, cluster.log, cluster.moves, cluster.clock)
                                ::move);
    }

    private List<Long> counts(List<ServiceId> services) {
        return cluster.alive.stream()
                .map(node ->
                        services.stream()
                                .flatMap(id -> cluster.running(id).stream())
                                .filter(task -> node.equals(task.nodeId()))
                                .count())
                .toList();
    }

    static LongStream seeds() {
        return LongStream.range(0, 25);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void newNodesGetTheirShareWithFewMoves(long seed) {
        var random = new SplittableRandom(seed);
        int old = random.nextInt(1, 5);
        join(old);
        var services = new ArrayList<ServiceId>();
        for (int i = random.nextInt(1, 8); i > 0; i--) {
            services.add(create(Specs.replicated("s" + i, random.nextInt(1, 10))));
        }
        join(random.nextInt(1, 4));
        Balance balance = plan();
        begin(balance);
        cluster.pass(LONG);

        List<Long> sums = counts(services);
        assertThat(Collections.max(sums) - Collections.min(sums)).as("%s", sums).isLessThan(2);
        for (ServiceId service : services) {
            List<Long> own = counts(List.of(service));
            assertThat(Collections.max(own) - Collections.min(own)).as("%s", own).isLessThan(2);
        }
        // each task of a new node has to come there; six of a thousand seeds take one move more
        int needed = (int) sums.stream().skip(old).mapToLong(each -> each).sum();
        assertThat(balance.moves()).hasSizeBetween(needed, needed + 1);
        assertThat(plan().moves()).isEmpty();
    }

    @Test
    void aMoveKeepsTheRulesOfUpdatesAndTheTargetOfARollback() {
        join(1);
        ServiceSpec spec =
                Specs.withUpdate(
                        Specs.replicated("web", 6),
                        Specs.update(1, UpdateOrder.START_FIRST, FailureAction.ROLLBACK));
        ServiceId web = create(spec);
        long version = cluster.service(web).specVersion();
        join(2);
        begin(plan());
        for (int round = 0; round < 100; round++) {
            cluster.step();
            cluster.agents();
            assertThat(
                            cluster.tasks(web).stream()
                                    .filter(task ->
                                            task.state() == TaskState.RUNNING
                                                    && task.desired() == TaskState.RUNNING))
                    .hasSizeBetween(6, 7);
        }
        cluster.pass(LONG);
        assertThat(counts(List.of(web))).containsExactly(2L, 2L, 2L);
        assertThat(cluster.service(web).specVersion()).isEqualTo(version);
        assertThat(cluster.service(web).updateStatus())
                .extracting(UpdateStatus::state)
                .isEqualTo(UpdateStatus.State.COMPLETED);
    }

    @Test
    void aFailureOnTheNewNodePausesItAndRollsNothingBack() {
        join(1);
        ServiceSpec spec =
                Specs.withUpdate(
                        Specs.replicated("web", 6),
                        Specs.update(1, UpdateOrder.START_FIRST, FailureAction.ROLLBACK));
        ServiceId web = create(Specs.withImage(spec, "old"));
        cluster.update(web, Specs.withImage(spec, "new"));
        cluster.pass(LONG);
        join(1);
        begin(plan());
        cluster.step();
        cluster.tasks(web).stream()
                .filter(task -> task.state().before(TaskState.RUNNING))
                .forEach(task -> cluster.doomed.add(task.id()));
        cluster.pass(LONG);
        assertThat(cluster.running(web)).hasSize(6);
        assertThat(counts(List.of(web)).getFirst()).isGreaterThan(3);
        assertThat(cluster.service(web).spec().task().container().image()).isEqualTo("new");
        assertThat(plan().fixed()).containsEntry("web", "its update has not ended");
    }

    @Test
    void aNewLeaderEndsItWithAllTasksRunning() {
        join(1);
        ServiceId web = create(Specs.replicated("web", 6));
        join(2);
        begin(plan());
        cluster.step();
        cluster.stopLeading();
        cluster.lead();
        cluster.pass(LONG);
        assertThat(cluster.running(web)).hasSize(6);
        begin(plan());
        cluster.pass(LONG);
        assertThat(counts(List.of(web))).containsExactly(2L, 2L, 2L);
    }

    @Test
    void preferencesAndPausedNodesCount() {
        join(2);
        create(
                Specs.withTask(
                        Specs.replicated("zoned", 8),
                        task ->
                                Specs.placed(
                                        task,
                                        new Placement(
                                                List.of(),
                                                List.of("node.labels.zone"),
                                                0,
                                                List.of()))));
        join(1);
        assertThat(plan().moves()).hasSize(4).allMatch(move -> move.to().equals("node3"));
        cluster.alive.stream()
                .limit(2)
                .toList()
                .forEach(node -> cluster.availability(node, Availability.PAUSE));
        assertThat(plan().moves()).isEmpty();
    }
}
