package belt.faults;

import belt.core.Deadline;
import belt.simulator.SimulationFailed;
import belt.simulator.UnixHttp;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// Looks for slots with two running tasks. A task that the cluster has given up, because its node was lost for too long,
/// may run beside its successor; two that are both to run may not.
final class SlotWatch implements Runnable {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /// A manager that has just lost its leadership may still answer from an old state.
    private static final int POLLS = 10;

    private final ProcessService service;
    private final List<UnixHttp> managers;
    private final CountDownLatch end;
    private final Map<String, Integer> doubled = new HashMap<>();
    private final Set<String> wrong = new TreeSet<>();

    SlotWatch(ProcessService service, List<UnixHttp> managers, CountDownLatch end) {
        this.service = service;
        this.managers = List.copyOf(managers);
        this.end = end;
    }

    @Override
    public void run() {
        try {
            while (!end.await(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                service.running().forEach(this::look);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void look(String slot, Set<String> tasks) {
        if (tasks.size() < 2) {
            doubled.remove(slot);
            return;
        }
        for (UnixHttp manager : managers) {
            try {
                var wanted = new TreeSet<>(tasks);
                wanted.retainAll(service.wanted(manager));
                if (wanted.size() < 2) {
                    doubled.remove(slot);
                } else if (doubled.merge(slot, 1, Integer::sum) == POLLS) {
                    wrong.add("slot " + slot + " has two running tasks: " + wanted);
                }
                return;
            } catch (IOException | SimulationFailed _) {
                // perhaps the next one answers
            }
        }
    }

    /// Waits until every slot has one running task. Only once the watch has ended.
    ///
    /// @return what is wrong, one line each
    Set<String> settle(Duration limit) throws InterruptedException {
        if (!Deadline.in(limit).await(POLL_INTERVAL, this::isWhole)) {
            wrong.add(
                    "of %d slots, these have tasks %d s after the last fault: %s"
                            .formatted(service.slots(), limit.toSeconds(), service.running()));
        }
        return wrong;
    }

    private boolean isWhole() {
        Map<String, Set<String>> running = service.running();
        return running.size() == service.slots()
                && running.values().stream().allMatch(tasks -> tasks.size() == 1);
    }
}
