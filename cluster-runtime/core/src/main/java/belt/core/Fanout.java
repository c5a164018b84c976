package belt.core;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// Runs the same work for many nodes in parallel, at most `parallel` at a time, on virtual threads. No node's failure
/// is lost, and none delays the others.
public final class Fanout {
    /// One node's work.
    public record Job<T>(String node, Callable<T> work) {}

    private final int parallel;

    /// @param parallel how many nodes at once, at least 1
    public Fanout(int parallel) {
        this.parallel = Math.max(1, parallel);
    }

    /// Runs all jobs and returns their outcomes in the jobs' order.
    ///
    /// @throws InterruptedException if the caller was interrupted: every job that still runs was interrupted too; or if
    ///     a job ended because of a {@link StopRequest}: all others have finished
    public <T> List<Outcome<T>> run(List<Job<T>> jobs) throws InterruptedException {
        return run(jobs, _ -> {});
    }

    /// As {@link #run(List)}; `onOutcome` receives each outcome as it arrives, on the job's own thread.
    public <T> List<Outcome<T>> run(List<Job<T>> jobs, Consumer<Outcome<T>> onOutcome)
            throws InterruptedException {
        return run(jobs, () -> true, onOutcome);
    }

    /// As {@link #run(List, Consumer)}, but may end early.
    ///
    /// @param more asked before each job begins, on the job's own thread; after a no it is left out, without an outcome
    public <T> List<Outcome<T>> run(
            List<Job<T>> jobs, BooleanSupplier more, Consumer<Outcome<T>> onOutcome)
            throws InterruptedException {
        var permits = new Semaphore(parallel);
        var factory = Thread.ofVirtual().name("fanout-", 0).factory();
        try (var threads = Executors.newThreadPerTaskExecutor(factory)) {
            var running = new ArrayList<Future<Optional<Outcome<T>>>>(jobs.size());
            var outcomes = new ArrayList<Outcome<T>>(jobs.size());
            boolean gaveUp = false;
            try {
                for (Job<T> job : jobs) {
                    permits.acquire(); // here, so that they begin in their order
                    running.add(threads.submit(() -> one(permits, job, more, onOutcome)));
                }
                for (Future<Optional<Outcome<T>>> each : running) {
                    try {
                        each.get().ifPresent(outcomes::add);
                    } catch (ExecutionException e) {
                        if (!(e.getCause() instanceof InterruptedException)) {
                            throw new BeltException.Bug(
                                    "a fan-out job ended without an outcome", e);
                        }
                        gaveUp = true; // because of a stop request
                    }
                }
            } catch (InterruptedException e) {
                threads.shutdownNow(); // close() would wait for every remote command to end
                throw e;
            }
            if (gaveUp) {
                throw new InterruptedException("a stop was requested");
            }
            return List.copyOf(outcomes);
        }
    }

    /// Holds its permit until the outcome is told: what follows may depend on it.
    private static <T> Optional<Outcome<T>> one(
            Semaphore permits, Job<T> job, BooleanSupplier more, Consumer<Outcome<T>> onOutcome)
            throws InterruptedException {
        try {
            if (!more.getAsBoolean()) {
                return Optional.empty();
            }
            Outcome<T> outcome = outcome(job);
            onOutcome.accept(outcome);
            return Optional.of(outcome);
        } finally {
            permits.release();
        }
    }

    /// Runs one job on the calling thread.
    public static <T> Outcome<T> outcome(Job<T> job) throws InterruptedException {
        try {
            return new Outcome.Done<>(job.node(), job.work().call());
        } catch (BeltException e) {
            return new Outcome.Failed<>(job.node(), e);
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) { // outermost frame of the job's thread
            return new Outcome.Failed<>(
                    job.node(), new BeltException.Bug(job.node() + ": " + e, e));
        }
    }
}
