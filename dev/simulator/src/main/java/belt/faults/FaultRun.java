package belt.faults;

import belt.simulator.SimulationFailed;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// One schedule of faults while clients write, and what was lost.
///
/// @param accepted acknowledged changes
/// @param unanswered requests without an answer, or refused
/// @param faults how many began
/// @param recovery from the end of the last fault until every manager answered
/// @param wrong what is not as a client was told, one line each
record FaultRun(int accepted, int unanswered, int faults, Duration recovery, List<String> wrong) {
    private static final int WRITERS_EACH = 2;
    private static final Duration RECOVERY = Duration.ofSeconds(60);

    FaultRun {
        wrong = List.copyOf(wrong);
    }

    static FaultRun of(FaultyCluster cluster, long seed, Schedule schedule)
            throws IOException, InterruptedException, SimulationFailed {
        var over = new CountDownLatch(1);
        var writers = new ArrayList<Writer>();
        var threads = new ArrayList<Thread>();
        for (int i = 0; i < cluster.size() * WRITERS_EACH; i++) {
            var writer =
                    new Writer(
                            "s%d-w%d-".formatted(seed, i),
                            cluster.configs(i % cluster.size()),
                            new SplittableRandom(seed * 31 + i),
                            over);
            writers.add(writer);
            threads.add(Thread.ofPlatform().daemon().name("writer-" + i).start(writer));
        }
        SlotWatch slots = cluster.watchSlots(over);
        var watch = Thread.ofPlatform().daemon().name("slots").start(slots);
        try {
            awaitHealthy(writers);
            writers.forEach(Writer::begin);
            carryOut(cluster, schedule);
        } finally {
            over.countDown();
        }
        long healed = System.nanoTime();
        for (int i = 0; i < cluster.size(); i++) {
            cluster.content(i, RECOVERY);
        }
        var recovery = Duration.ofNanos(System.nanoTime() - healed);
        var told = new TreeMap<String, Expected>();
        for (int i = 0; i < threads.size(); i++) {
            threads.get(i).join(RECOVERY);
            if (threads.get(i).isAlive()) {
                throw new SimulationFailed("a request has had no answer for a minute");
            }
            told.putAll(writers.get(i).told());
        }
        watch.join();
        List<String> wrong = wrong(cluster, told);
        wrong.addAll(slots.settle(RECOVERY));
        return new FaultRun(
                writers.stream().mapToInt(Writer::accepted).sum(),
                writers.stream().mapToInt(Writer::unanswered).sum(),
                schedule.events().size(),
                recovery,
                wrong);
    }

    /// A manager that was killed for the last comparison may still be starting: the faults begin once each manager has
    /// accepted changes.
    private static void awaitHealthy(List<Writer> writers)
            throws InterruptedException, SimulationFailed {
        for (Writer writer : writers) {
            if (!writer.awaitFirst(RECOVERY)) {
                throw new SimulationFailed("no change was acknowledged before the first fault");
            }
        }
    }

    private record Step(Duration at, Schedule.Event event, boolean begin) {}

    private static void carryOut(FaultyCluster cluster, Schedule schedule)
            throws IOException, InterruptedException, SimulationFailed {
        var steps = new ArrayList<Step>();
        for (Schedule.Event event : schedule.events()) {
            steps.add(new Step(event.begin(), event, true));
            steps.add(new Step(event.end(), event, false));
        }
        steps.sort(Comparator.comparing(Step::at));
        long start = System.nanoTime();
        for (Step step : steps) {
            TimeUnit.NANOSECONDS.sleep(step.at().toNanos() - (System.nanoTime() - start));
            if (step.begin()) {
                cluster.begin(step.event().fault());
            } else {
                cluster.end(step.event().fault());
            }
        }
    }

    /// Compares twice: the second time with the log of another leader.
    private static List<String> wrong(FaultyCluster cluster, Map<String, Expected> told)
            throws IOException, InterruptedException, SimulationFailed {
        int leader = cluster.leader(RECOVERY);
        var wrong = new ArrayList<>(wrong(cluster.content(leader, RECOVERY), told, leader));
        var killed = new Fault.Killed(leader);
        cluster.begin(killed);
        int other = (leader + 1) % cluster.size();
        wrong.addAll(wrong(cluster.content(other, RECOVERY), told, other));
        cluster.end(killed);
        return wrong;
    }

    private static List<String> wrong(
            Map<String, Long> there, Map<String, Expected> told, int manager) {
        var wrong = new ArrayList<String>();
        told.forEach((name, expected) -> {
            String fault = expected.fault(there.get(name));
            if (fault != null) {
                wrong.add(FaultyNetwork.name(manager) + ": " + name + " " + fault);
            }
        });
        return wrong;
    }
}
