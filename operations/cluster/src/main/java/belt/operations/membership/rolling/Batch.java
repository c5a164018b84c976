package belt.operations.membership.rolling;

import belt.core.BeltException;
import belt.core.Outcome;
import belt.provider.Machine;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// The machines that a rolling operation works on together, and how each has fared so far. Used by one thread.
public final class Batch {
    private final Map<String, Machine> machines = new LinkedHashMap<>();
    private final Map<String, BeltException> failed = new HashMap<>();
    private boolean abandoned;
    private RollingOperation.Step onAbort = RollingOperation.Step.NOTHING;

    public Batch(List<Machine> machines) {
        machines.forEach(each -> this.machines.put(each.name(), each));
    }

    /// As the last step left them, also those that have failed.
    public List<Machine> machines(Predicate<Machine> chosen) {
        return machines.values().stream().filter(chosen).toList();
    }

    public boolean isSound(Machine machine) {
        return !failed.containsKey(machine.name());
    }

    public Optional<BeltException> findProblem(String name) {
        return Optional.ofNullable(failed.get(name));
    }

    /// Keeps each machine's new record, or its first problem.
    void record(List<Outcome<Machine>> outcomes) {
        for (Outcome<Machine> outcome : outcomes) {
            switch (outcome) {
                case Outcome.Done<Machine>(var name, var machine) -> machines.put(name, machine);
                case Outcome.Failed<Machine>(var name, var problem) -> fail(name, problem);
            }
        }
    }

    public void fail(String name, BeltException problem) {
        failed.putIfAbsent(name, problem);
    }

    /// Fails all machines, and leaves the remaining steps out.
    public void abandon(BeltException problem) {
        machines.keySet().forEach(name -> fail(name, problem));
        abandoned = true;
    }

    boolean isAbandoned() {
        return abandoned;
    }

    /// Sets what is done if a later step throws: it says what is left half done.
    public void onAbort(RollingOperation.Step step) {
        onAbort = step;
    }

    void abort() throws InterruptedException {
        onAbort.run(this);
    }

    List<Outcome<Machine>> outcomes() {
        return machines.values().stream()
                .map(machine ->
                        findProblem(machine.name())
                                .<Outcome<Machine>>map(
                                        problem -> new Outcome.Failed<>(machine.name(), problem))
                                .orElseGet(() -> new Outcome.Done<>(machine.name(), machine)))
                .toList();
    }
}
