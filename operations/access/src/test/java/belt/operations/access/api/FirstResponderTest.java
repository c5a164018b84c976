package belt.operations.access.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.BeltException;
import belt.core.CoreProblem;
import belt.provider.Machine;
import belt.provider.MachineState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Answers are numbers here, their own ranks.
class FirstResponderTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private final CountDownLatch over = new CountDownLatch(1);

    private static Machine machine(String name) {
        return Machine.named(name, name, "cloud", "demo").state(MachineState.ACTIVE, null).build();
    }

    private static BeltException silent(Machine machine) {
        return new BeltException.Unreachable(CoreProblem.DEADLINE, machine.name() + " is silent");
    }

    private int never(Machine machine) {
        try {
            over.await();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        throw silent(machine);
    }

    @Test
    void thePreferredOneAloneIsAskedIfItWillDo() throws Exception {
        var search =
                new FirstResponder<Integer>(
                        machine -> {
                            assertThat(machine.name()).isEqualTo("a");
                            return 0;
                        },
                        rank -> rank,
                        Set::of);
        assertThat(search.run(List.of(machine("a"), machine("b")), TIMEOUT)).contains(0);
    }

    @Test
    void pingsNoWorkersOfALargeClusterWhileAManagerResponds() throws Exception {
        var pings = new AtomicInteger();
        var search =
                new FirstResponder<Integer>(
                        machine -> {
                            pings.incrementAndGet();
                            return switch (machine.name()) {
                                case "0", "1" -> never(machine);
                                case "2" -> 0;
                                default -> 2;
                            };
                        },
                        rank -> rank,
                        () -> Set.of("0", "1", "2"));
        var machines = IntStream.range(0, 100).mapToObj(i -> machine("" + i)).toList();
        assertThat(search.run(machines, Duration.ZERO)).contains(0);
        assertThat(pings).hasValueLessThanOrEqualTo(3);
        over.countDown();
    }

    @Test
    void asksOnlyTheManagersWhereverTheyAreInTheOrder() throws Exception {
        Set<String> asked = ConcurrentHashMap.newKeySet();
        var search =
                new FirstResponder<Integer>(
                        machine -> {
                            asked.add(machine.name());
                            return machine.name().equals("9") ? 0 : never(machine);
                        },
                        rank -> rank,
                        () -> Set.of("0", "9"));
        var machines = IntStream.range(0, 16).mapToObj(i -> machine("" + i)).toList();

        assertThat(search.run(machines, Duration.ofMillis(10))).contains(0);
        assertThat(asked).isSubsetOf("0", "9");
        over.countDown();
    }

    @Test
    void asksTheOthersOnceTheManagersHaveFailed() throws Exception {
        var search =
                new FirstResponder<Integer>(
                        machine -> {
                            if (machine.name().equals("a")) {
                                throw silent(machine);
                            }
                            return 0;
                        },
                        rank -> rank,
                        () -> Set.of("a"));

        assertThat(search.run(List.of(machine("b"), machine("a")), Duration.ZERO)).contains(0);
        assertThat(search.silent()).containsOnlyKeys("a");
    }

    @Test
    void endsDuringAnElectionWithoutAskingAllWorkersOrWaitingForOneThatHangs() throws Exception {
        var pings = new AtomicInteger();
        var search =
                new FirstResponder<Integer>(
                        machine -> {
                            pings.incrementAndGet();
                            return switch (machine.name()) {
                                case "0", "1", "2" -> 1;
                                case "15" -> never(machine);
                                default -> 2;
                            };
                        },
                        rank -> rank,
                        () -> Set.of("0", "1", "2"));
        var machines = IntStream.range(0, 3000).mapToObj(i -> machine("" + i)).toList();

        assertThat(search.run(machines, Duration.ZERO)).contains(1);
        assertThat(pings).hasValueLessThan(50);
        over.countDown();
    }

    @Test
    void nobodyWaitsForASilentOne() throws Exception {
        var search =
                new FirstResponder<Integer>(
                        machine -> machine.name().equals("c") ? 0 : never(machine),
                        rank -> rank,
                        Set::of);
        List<Machine> machines = List.of(machine("a"), machine("b"), machine("c"));
        assertThat(search.run(machines, Duration.ofMillis(10))).contains(0);
        assertThat(search.answered(machines.getFirst())).isFalse();
        assertThat(search.silent()).isEmpty();
        over.countDown();
    }

    @Test
    void theBestIsTakenIfNoneWillDoAndWhoIsSilentIsKnown() throws Exception {
        Map<String, Integer> ranks = Map.of("a", 2, "b", 1, "c", 2);
        var search =
                new FirstResponder<Integer>(
                        machine -> {
                            Integer rank = ranks.get(machine.name());
                            if (rank == null) {
                                throw silent(machine);
                            }
                            return rank;
                        },
                        rank -> rank,
                        Set::of);
        List<Machine> machines =
                IntStream.rangeClosed('a', 'z')
                        .mapToObj(letter -> machine(Character.toString(letter)))
                        .toList();
        assertThat(search.run(machines, TIMEOUT)).contains(1);
        assertThat(search.silent()).hasSize(23).containsKey("z");
        assertThat(search.answered(machines.getFirst())).isTrue();
    }

    @Test
    void aRefusalIsNoSilence() {
        var search =
                new FirstResponder<Integer>(
                        _ -> {
                            throw new BeltException.MissingCredentials(
                                    CoreProblem.DEADLINE, "not let in");
                        },
                        rank -> rank,
                        Set::of);
        assertThatThrownBy(() -> search.run(List.of(machine("a")), Duration.ZERO))
                .isInstanceOf(BeltException.MissingCredentials.class);
    }

    @Test
    void anOddMachineDoesNotHideOneThatIsSlow() throws Exception {
        var search =
                new FirstResponder<Integer>(
                        machine -> {
                            if (machine.name().equals("a")) {
                                try {
                                    over.await();
                                } catch (InterruptedException e) {
                                    throw new AssertionError(e);
                                }
                                return 0;
                            }
                            // the last one is asked only after refusals of the others were heard
                            if (machine.name().equals("z")) {
                                over.countDown();
                            }
                            throw new BeltException.NotFound(
                                    CoreProblem.DEADLINE, "page not found");
                        },
                        rank -> rank,
                        Set::of);
        List<Machine> machines =
                IntStream.rangeClosed('a', 'z')
                        .mapToObj(letter -> machine(Character.toString(letter)))
                        .toList();
        assertThat(search.run(machines, Duration.ZERO)).contains(0);
    }

    @Test
    void nobodyIsThere() throws Exception {
        var search =
                new FirstResponder<Integer>(
                        machine -> {
                            throw silent(machine);
                        },
                        rank -> rank,
                        Set::of);
        assertThat(search.run(List.of(machine("a")), TIMEOUT)).isEqualTo(Optional.empty());
        assertThat(search.silent()).containsOnlyKeys("a");
    }
}
