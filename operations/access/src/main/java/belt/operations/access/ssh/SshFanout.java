package belt.operations.access.ssh;

import belt.core.Backoff;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.core.StopRequest;
import belt.operations.workspace.invocation.Limits;
import belt.provider.Machine;
import belt.provision.ssh.SshClient;
import belt.provision.ssh.SshSession;
import belt.provision.ssh.connect.SshProblem;
import belt.provision.ssh.connect.SshTarget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/// Works on many machines over SSH, on a session of its own each, at most `--parallel` at a time. `--canary` machines go
/// first and all have to succeed; once more than `--max-fail` have failed, no further one is begun.
public final class SshFanout {
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(15);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /// What is done on each machine.
    @FunctionalInterface
    public interface Work<T> {
        T on(Machine machine, SshSession session) throws InterruptedException;
    }

    /// What came of it.
    ///
    /// @param outcomes of the machines that were begun, in their order
    /// @param untouched the names of the others
    public record Result<T>(List<Outcome<T>> outcomes, List<String> untouched) {}

    private final SshClient client;
    private final Function<Machine, SshTarget> route;
    private final Limits limits;
    private final int retries;
    private final StopRequest stop;

    /// @param retries how often a failed login is repeated; what was begun on a machine never is
    public SshFanout(Limits limits, StopRequest stop, SshClient client, int retries) {
        this(limits, stop, client, retries, ClusterSsh::target);
    }

    /// @param route where to log in to a machine
    public SshFanout(
            Limits limits,
            StopRequest stop,
            SshClient client,
            int retries,
            Function<Machine, SshTarget> route) {
        this.client = client;
        this.route = route;
        this.limits = limits;
        this.retries = retries;
        this.stop = stop;
    }

    /// Works on all machines.
    ///
    /// @param failed whether a result counts as a failure
    /// @param onOutcome receives each outcome as it arrives, on several threads
    public <T> Result<T> run(
            List<Machine> machines,
            Work<T> work,
            Predicate<T> failed,
            Consumer<Outcome<T>> onOutcome)
            throws InterruptedException {
        int first = Math.min(limits.canary(), machines.size());
        int most =
                limits.failures() == null ? machines.size() : limits.failures().of(machines.size());
        var failures = new AtomicInteger();
        Consumer<Outcome<T>> counted =
                outcome -> {
                    if (!(outcome instanceof Outcome.Done<T>(_, var value)) || failed.test(value)) {
                        failures.incrementAndGet();
                    }
                    onOutcome.accept(outcome);
                };
        var fanout = new Fanout(limits.parallel());
        var outcomes =
                new ArrayList<Outcome<T>>(
                        fanout.run(jobs(machines.subList(0, first), work), counted));
        if (failures.get() == 0) {
            outcomes.addAll(
                    fanout.run(
                            jobs(machines.subList(first, machines.size()), work),
                            () -> failures.get() <= most,
                            counted));
        }
        var begun = new HashSet<String>();
        outcomes.forEach(outcome -> begun.add(outcome.node()));
        List<String> untouched =
                machines.stream().map(Machine::name).filter(name -> !begun.contains(name)).toList();
        return new Result<>(List.copyOf(outcomes), untouched);
    }

    private <T> List<Fanout.Job<T>> jobs(List<Machine> machines, Work<T> work) {
        return machines.stream()
                .map(machine -> new Fanout.Job<>(machine.name(), () -> one(machine, work)))
                .toList();
    }

    private <T> T one(Machine machine, Work<T> work) throws InterruptedException {
        try (SshSession session = connect(machine)) {
            return work.on(machine, session);
        }
    }

    private SshSession connect(Machine machine) throws InterruptedException {
        var backoff = new Backoff(FIRST_PAUSE, MAX_PAUSE);
        for (int attempt = 0; ; attempt++) {
            stop.check();
            try {
                return client.connect(route.apply(machine));
            } catch (BeltException e) {
                boolean mayPass = e.code() instanceof SshProblem problem && problem.mayPass();
                if (attempt >= retries || !mayPass) {
                    throw e;
                }
            }
            Deadline.in(backoff.next()).await(POLL_INTERVAL, stop::requested);
        }
    }
}
