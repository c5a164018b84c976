package belt.control.drain;

import static org.assertj.core.api.Assertions.assertThat;

import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.control.ops.DrainChange;
import belt.model.Availability;
import belt.model.Placement;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.TypedResource;
import belt.model.drain.DisruptionLimit;
import belt.model.drain.Drain;
import belt.model.drain.Drain.Purpose;
import belt.model.drain.DrainRequest;
import belt.store.Action;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/// Runs concurrent drains twice: undisturbed, and with leaders that die at random transactions. After its request, the operator only releases
/// the nodes of a maintenance. Set `-Ddrain.seeds=N` for more seeds, or `-Ddrain.seed=N` to repeat one.
class DrainSimulationTest {
    @Test
    void leaderChangesAlterNoOutcomeAndNoServiceExceedsItsLimit() {
        Long only = Long.getLong("drain.seed");
        long first = only == null ? 1 : only;
        long count = only == null ? Long.getLong("drain.seeds", 25) : 1;
        long kills = 0;
        for (long seed = first; seed < first + count; seed++) {
            var disturbed = new Run(seed, true);
            assertThat(disturbed.outcome())
                    .as("seed %d", seed)
                    .isEqualTo(new Run(seed, false).outcome());
            kills += disturbed.kills;
        }
        assertThat(kills).isGreaterThan(count);
    }

    private static final class Run {
        private static final int MAX_STEPS = 50_000;
        private static final Duration TICK = Duration.ofMillis(100);

        private final long seed;
        private final boolean disturbed;
        private final RandomGenerator timing;
        private final DrainedCluster world;
        private final SteppedCluster cluster;
        private final List<ServiceId> services = new ArrayList<>();
        private final List<DrainRequest> requests = new ArrayList<>();
        private final TreeMap<String, Drain.State> expected = new TreeMap<>();
        private int kills;

        Run(long seed, boolean disturbed) {
            this.seed = seed;
            this.disturbed = disturbed;
            var random = new SplittableRandom(seed);
            world = new DrainedCluster(random.nextInt(7, 11));
            cluster = world.cluster;
            var names = new ArrayList<>(world.nodes.keySet());
            Collections.shuffle(names, random);
            // The last two nodes are never drained.
            String spare = names.getLast();
            for (int i = random.nextInt(1, 4); i > 0; i--) {
                services.add(world.deploy(Specs.replicated("web" + i, random.nextInt(1, 17))));
            }
            world.deploy(Specs.global("agent"));
            services.add(world.deployDatabase(names.get(0), names.get(1), spare));
            cluster.propose(new Action.ClaimVolume("cache", world.id(names.get(2))));
            services.add(world.deploy(Specs.mounting("cache", Map.of(), List.of("cache"))));
            boolean pinned = random.nextInt(4) == 0;
            if (pinned) {
                var placement =
                        new Placement(
                                List.of("node.hostname==" + names.get(3)), List.of(), 0, List.of());
                services.add(
                        world.deploy(
                                Specs.withTask(
                                        Specs.replicated("pinned", 1),
                                        task -> Specs.placed(task, placement))));
            }
            if (random.nextBoolean()) {
                cluster.availability(world.id(names.get(4)), Availability.PAUSE);
            }
            request("patch1", Purpose.MAINTENANCE, List.of(names.get(0)), List.of(), true);
            request(
                    "patch2",
                    Purpose.MAINTENANCE,
                    random.nextBoolean()
                            ? List.of(names.get(1))
                            : List.of(names.get(1), names.get(4)),
                    List.of(),
                    true);
            request(
                    "data",
                    Purpose.DRAIN,
                    List.of(names.get(2)),
                    List.of(
                            new Drain.Reassignment(
                                    List.of("cache"), world.id(names.get(2)), world.id(spare))),
                    true);
            Purpose purpose =
                    List.of(Purpose.DRAIN, Purpose.REPLACEMENT, Purpose.REMOVAL)
                            .get(random.nextInt(3));
            request(
                    "rest",
                    purpose,
                    names.subList(3, names.size() - 2),
                    List.of(),
                    !pinned || purpose != Purpose.DRAIN);
            Collections.shuffle(requests, random);
            timing = new SplittableRandom(random.nextLong() + (disturbed ? 1 : 0));
        }

        private void request(
                String name,
                Purpose purpose,
                List<String> nodes,
                List<Drain.Reassignment> claims,
                boolean succeeds) {
            requests.add(
                    new DrainRequest(
                            name,
                            purpose,
                            nodes.stream().map(world::id).toList(),
                            Duration.ofMinutes(30),
                            claims));
            expected.put(name, succeeds ? Drain.State.DONE : Drain.State.FAILED);
        }

        List<Object> outcome() {
            cluster.log.atOnce(false);
            for (int step = 0; !requests.isEmpty() || !open().isEmpty(); step++) {
                assertThat(step).as("the steps of seed %d", seed).isLessThan(MAX_STEPS);
                step();
            }
            cluster.log.atOnce(true);
            world.pass(10);
            expected.forEach((name, state) ->
                    assertThat(world.drain(name).state())
                            .as("seed %d: %s", seed, world.drain(name))
                            .isEqualTo(state));
            return List.of(
                    world.availabilities(),
                    services.stream().map(id -> cluster.running(id).size()).toList(),
                    cluster.store.read(view ->
                            view.claims().stream()
                                    .map(claim -> claim.volume() + "@" + claim.hostname())
                                    .toList()),
                    expected.keySet().stream()
                            .map(name ->
                                    world.drain(name).failures().stream()
                                            .map(each -> each.cause() + " " + each.service())
                                            .toList())
                            .toList());
        }

        private List<TypedResource<Drain>> open() {
            return cluster.store.read(DrainChange::listOpen);
        }

        private void step() {
            switch (timing.nextInt(10)) {
                case 0 -> operate();
                case 1, 2 -> cluster.agents(_ -> timing.nextInt(3) == 0);
                case 3 -> cluster.clock.advance(TICK.multipliedBy(timing.nextInt(1, 4)));
                case 4, 5, 6 ->
                        cluster.loops().stream()
                                .filter(_ -> timing.nextBoolean())
                                .forEach(cluster::step);
                default -> commit();
            }
        }

        private void operate() {
            while (cluster.log.waiting() > 0) {
                commit();
            }
            if (!requests.isEmpty()) {
                world.start(requests.removeFirst());
            } else if (timing.nextInt(4) == 0) {
                for (TypedResource<Drain> each : open()) {
                    if (each.value().state() == Drain.State.HELD) {
                        each.value().members().forEach(member -> world.release(member.hostname()));
                    }
                }
            }
        }

        private void commit() {
            if (cluster.log.waiting() == 0) {
                return;
            }
            Map<ServiceId, Integer> before = serving();
            cluster.log.commitOne();
            if (disturbed && timing.nextInt(4) == 0) {
                kills++;
                cluster.log.fail(timing.nextBoolean());
                cluster.stopLeading();
                cluster.clock.advance(Duration.ofSeconds(timing.nextInt(60)));
                cluster.lead();
            }
            serving().forEach((id, now) -> assertWithinLimit(id, before.getOrDefault(id, 0), now));
        }

        /// A complete service may lose all tasks of one node.
        private void assertWithinLimit(ServiceId id, int before, int now) {
            ServiceSpec spec = cluster.service(id).spec();
            // A failed drain stops counting its tasks, and a removal leaves a large service
            // incomplete.
            boolean counted =
                    cluster.store
                            .read(view -> view.find(Drain.KIND, "rest"))
                            .filter(rest ->
                                    rest.state() == Drain.State.FAILED
                                            || (rest.state() == Drain.State.DONE
                                                    && rest.purpose() == Purpose.REMOVAL))
                            .isEmpty();
            if (now < before && before < spec.replicas() && (counted || spec.name().equals("db"))) {
                assertThat(spec.replicas() - now)
                        .as("the tasks that %s lacks with seed %d", spec.name(), seed)
                        .isLessThanOrEqualTo(DisruptionLimit.of(spec, spec.replicas()));
            }
        }

        private Map<ServiceId, Integer> serving() {
            var counts = new HashMap<ServiceId, Integer>();
            for (ServiceId id : services) {
                counts.put(
                        id,
                        (int)
                                cluster.running(id).stream()
                                        .filter(task ->
                                                cluster.node(Objects.requireNonNull(task.nodeId()))
                                                                .spec()
                                                                .availability()
                                                        != Availability.DRAIN)
                                        .count());
            }
            return counts;
        }
    }
}
