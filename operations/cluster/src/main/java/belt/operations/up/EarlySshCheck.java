package belt.operations.up;

import belt.core.Deadline;
import belt.core.Outcome;
import belt.operations.access.ssh.SshBanner;
import belt.provider.Machine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Tests the SSH servers of broken workers while the plan is made, so that their repair need not wait for the same timeouts. Thread-safe.
final class EarlySshCheck {
    /// After a longer pause, such as a prompt, a machine may be back.
    private static final Duration VALID = Duration.ofSeconds(10);

    private record Check(Thread thread, Map<String, Outcome<Machine>> outcomes, Deadline valid) {}

    private volatile @Nullable Check latest;

    /// Replaces any earlier check.
    ///
    /// @return whether a machine has responded so far
    Predicate<Machine> start(List<Machine> machines) {
        Set<Machine> responded = ConcurrentHashMap.newKeySet();
        var outcomes = new ConcurrentHashMap<String, Outcome<Machine>>();
        latest =
                machines.isEmpty()
                        ? null
                        : new Check(
                                Thread.startVirtualThread(() -> {
                                    try {
                                        SshBanner.requireAll(machines, responded::add)
                                                .forEach(each -> outcomes.put(each.node(), each));
                                    } catch (InterruptedException _) {
                                        Thread.currentThread().interrupt();
                                    }
                                }),
                                outcomes,
                                Deadline.in(VALID));
        return responded::contains;
    }

    /// As {@link SshBanner#requireAll}, without testing machines again that have just failed.
    List<Outcome<Machine>> finish(List<Machine> machines) throws InterruptedException {
        Check check = latest;
        if (check == null || check.valid().passed()) {
            return SshBanner.requireAll(machines, _ -> {});
        }
        check.thread().join();
        var outcomes = new ArrayList<Outcome<Machine>>();
        var rest = new ArrayList<Machine>();
        for (Machine machine : machines) {
            if (check.outcomes().get(machine.name()) instanceof Outcome.Failed<Machine> failed) {
                outcomes.add(failed);
            } else {
                rest.add(machine);
            }
        }
        outcomes.addAll(SshBanner.requireAll(rest, _ -> {}));
        return outcomes;
    }
}
