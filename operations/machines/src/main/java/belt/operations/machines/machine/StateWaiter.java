package belt.operations.machines.machine;

import belt.core.BeltException;
import belt.core.Durations;
import belt.core.Outcome;
import belt.operations.Progress;
import belt.operations.workspace.cluster.ClusterProviders;
import belt.operations.workspace.cluster.OperateProblem;
import belt.operations.workspace.cluster.OutcomeSummary;
import belt.provider.Machine;
import belt.provider.MachineProvider;
import belt.provider.MachineState;
import belt.provider.Selection;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// Polls until machines reach the requested state: a cloud accepts a request, replies, and begins then. Without it
/// `stop` and the record would call a running machine stopped. One listing a poll, not a call a machine.
public final class StateWaiter {
    private static final Duration FIRST = Duration.ofSeconds(1);
    private static final Duration MAX_INTERVAL = Duration.ofSeconds(5);

    private final ClusterProviders providers;
    private final InstantSource clock;
    private final Duration timeout;
    private final Progress progress;

    /// @param progress where the waiting is shown
    public StateWaiter(
            ClusterProviders providers, InstantSource clock, Duration timeout, Progress progress) {
        this.providers = providers;
        this.clock = clock;
        this.timeout = timeout;
        this.progress = progress;
    }

    /// @param wanted the state to wait for
    /// @param asked the outcomes of the requests
    /// @param finished which of the returned machines need no polling
    /// @return the same, with the machines as they are now; failed where a machine did not get there in time
    List<Outcome<Machine>> await(
            MachineProvider provider,
            MachineState wanted,
            List<Outcome<Machine>> asked,
            Predicate<Machine> finished)
            throws InterruptedException {
        var open = new HashMap<String, Machine>();
        for (Machine machine : OutcomeSummary.values(asked)) {
            if (!finished.test(machine)) {
                open.put(machine.id(), machine);
            }
        }
        var settled = new HashMap<String, Machine>();
        Instant end = now().plus(timeout);
        for (Duration pause = FIRST; !open.isEmpty(); pause = longer(pause)) {
            for (Machine seen : provider.list(Selection.cluster())) {
                boolean done = seen.state() == wanted || seen.state() == MachineState.FAILED;
                if (done && open.remove(seen.id()) != null) {
                    settled.put(seen.id(), seen);
                }
            }
            if (open.isEmpty() || !now().isBefore(end)) {
                break;
            }
            String names =
                    String.join(", ", open.values().stream().map(Machine::name).sorted().toList());
            providers
                    .around(progress)
                    .waiting()
                    .pause(pause, names + " to be " + MachinePower.word(wanted));
        }
        return outcomes(asked, wanted, open, settled);
    }

    private List<Outcome<Machine>> outcomes(
            List<Outcome<Machine>> asked,
            MachineState wanted,
            Map<String, Machine> open,
            Map<String, Machine> settled) {
        var outcomes = new ArrayList<Outcome<Machine>>();
        for (Outcome<Machine> outcome : asked) {
            outcomes.add(
                    switch (outcome) {
                        case Outcome.Failed<Machine> failed -> failed;
                        case Outcome.Done<Machine>(var node, var machine) -> {
                            Machine now = settled.getOrDefault(machine.id(), machine);
                            yield open.containsKey(machine.id())
                                            || now.state() == MachineState.FAILED
                                    ? new Outcome.Failed<>(node, notThere(node, now, wanted))
                                    : new Outcome.Done<>(node, now);
                        }
                    });
        }
        return outcomes;
    }

    private BeltException notThere(String node, Machine machine, MachineState wanted) {
        String reason = machine.stateReason();
        if (machine.state() == MachineState.FAILED) {
            return new BeltException.OperationFailed(
                    OperateProblem.WAIT,
                    node
                            + " has failed and is not "
                            + MachinePower.word(wanted)
                            + (reason == null ? "" : ": " + reason));
        }
        var late =
                new BeltException.StillRunning(
                        OperateProblem.WAIT,
                        node
                                + " is not "
                                + MachinePower.word(wanted)
                                + " after "
                                + Durations.text(timeout));
        late.withDetail("the provider accepted the request and is still processing it");
        return wanted == MachineState.STOPPED
                ? late.withRemedy("belt machine kill " + node)
                : late.withRemedy("belt machine status " + node);
    }

    private static Duration longer(Duration pause) {
        Duration twice = pause.multipliedBy(2);
        return twice.compareTo(MAX_INTERVAL) < 0 ? twice : MAX_INTERVAL;
    }

    private Instant now() {
        return clock.instant();
    }
}
