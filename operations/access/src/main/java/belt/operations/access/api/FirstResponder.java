package belt.operations.access.api;

import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.Outcome;
import belt.provider.Machine;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/// Pings machines until one is suitable: first only the preferred one, which nearly always answers, then the likely
/// managers, then the others, several at once. Does not wait for a silent machine while another one is suitable.
///
/// @param <T> what an answer is
final class FirstResponder<T> {
    private static final int MAX_PARALLEL = 16;
    private static final Duration MANAGERS_HEAD_START = Duration.ofSeconds(5);

    /// Once a manager without a leader has answered, the search for a better one has these limits. During an election there is none.
    private static final Duration SEARCH_FOR_BETTER = Duration.ofSeconds(5);

    private static final int MAX_ASKED_FOR_BETTER = 32;

    private final Function<Machine, T> ping;
    private final ToIntFunction<T> rank;
    private final Supplier<Set<String>> managers;
    private final BlockingQueue<Outcome<T>> heard = new LinkedBlockingQueue<>();
    private final Map<String, BeltException> silent = new LinkedHashMap<>();
    private final Set<String> answered = new HashSet<>();
    private @Nullable T best;
    private final Set<String> running = new HashSet<>();
    private String preferred = "";
    private @Nullable BeltException refusal;

    /// @param ping throws Unreachable if a machine does not answer
    /// @param rank of an answer: 0 is suitable, 1 is acceptable after a short search, and the lower the better
    /// @param managers the names of the machines that have to fail, or be silent for some seconds, before the others are asked
    FirstResponder(
            Function<Machine, T> ping, ToIntFunction<T> rank, Supplier<Set<String>> managers) {
        this.managers = managers;
        this.ping = ping;
        this.rank = rank;
    }

    /// @param machines in the order of preference
    /// @param headStart how long only the first is waited for
    /// @return the first suitable one, else the best that answers; empty if none does
    /// @throws BeltException for any other error than a machine that does not answer: at once for the first machine,
    ///     else if none is suitable
    Optional<T> run(Collection<Machine> machines, Duration headStart) throws InterruptedException {
        Deque<Machine> open = new ArrayDeque<>(machines);
        preferred = open.isEmpty() ? "" : open.element().name();
        if (!open.isEmpty() && headStart.isPositive()) {
            start(open.remove());
            hear(heard.poll(headStart.toNanos(), TimeUnit.NANOSECONDS));
        }
        if (!hasSuitable() && !open.isEmpty()) {
            askLikelyManagers(open);
        }
        while (!hasAcceptable() && startMore(open)) {
            hear(heard.take());
        }
        if (!hasSuitable()) {
            searchForBetter(new ArrayDeque<>(open.stream().limit(MAX_ASKED_FOR_BETTER).toList()));
        }
        if (refusal != null && !hasSuitable()) {
            throw refusal;
        }
        return Optional.ofNullable(best);
    }

    private void searchForBetter(Deque<Machine> open) throws InterruptedException {
        Deadline deadline = Deadline.in(SEARCH_FOR_BETTER);
        while (!hasSuitable() && !deadline.passed() && startMore(open)) {
            hear(heard.poll(deadline.left().toNanos(), TimeUnit.NANOSECONDS));
        }
    }

    /// @return whether an answer is outstanding
    private boolean startMore(Deque<Machine> open) {
        while (running.size() < MAX_PARALLEL && !open.isEmpty()) {
            start(open.remove());
        }
        return !running.isEmpty();
    }

    private boolean hasAcceptable() {
        return best != null && rank.applyAsInt(best) <= 1;
    }

    private boolean hasSuitable() {
        return best != null && rank.applyAsInt(best) == 0;
    }

    /// While the managers are merely busy, idle workers would otherwise be pinged by the hundred.
    private void askLikelyManagers(Deque<Machine> open) throws InterruptedException {
        Set<String> likely = managers.get();
        open.stream().filter(each -> likely.contains(each.name())).forEach(this::start);
        open.removeIf(each -> likely.contains(each.name()));
        Deadline deadline = Deadline.in(MANAGERS_HEAD_START);
        while (!hasSuitable() && !Collections.disjoint(running, likely) && !deadline.passed()) {
            hear(heard.poll(deadline.left().toNanos(), TimeUnit.NANOSECONDS));
        }
    }

    /// Why machines did not answer, as far as that is known: machine → problem.
    Map<String, BeltException> silent() {
        return silent;
    }

    /// Whether a machine has answered, suitable or not.
    boolean answered(Machine machine) {
        return answered.contains(machine.name());
    }

    private void start(Machine machine) {
        running.add(machine.name());
        // A virtual thread would make every command start the scheduler and the socket poller.
        Thread.ofPlatform()
                .daemon()
                .name("ping " + machine.name())
                .start(() -> heard.add(pinged(machine)));
    }

    private Outcome<T> pinged(Machine machine) {
        try {
            return new Outcome.Done<>(machine.name(), ping.apply(machine));
        } catch (BeltException e) {
            return new Outcome.Failed<>(machine.name(), e);
        } catch (RuntimeException e) { // outermost frame of this thread
            return new Outcome.Failed<>(
                    machine.name(), new BeltException.Bug(machine.name() + ": " + e, e));
        }
    }

    private void hear(@Nullable Outcome<T> outcome) {
        if (outcome == null) {
            return; // the head start is over
        }
        running.remove(outcome.node());
        if (outcome instanceof Outcome.Done<T>(var node, var answer)) {
            answered.add(node);
            if (best == null || rank.applyAsInt(answer) < rank.applyAsInt(best)) {
                best = answer;
            }
        } else if (outcome
                instanceof Outcome.Failed<T>(var node, BeltException.Unreachable problem)) {
            silent.put(node, problem);
        } else if (outcome instanceof Outcome.Failed<T>(var node, var problem)) {
            if (node.equals(preferred)) {
                throw problem;
            }
            // one odd machine among many must not hide a manager that answers
            refusal = refusal == null ? problem : refusal;
        }
    }
}
