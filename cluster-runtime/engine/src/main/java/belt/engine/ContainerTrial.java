package belt.engine;

import belt.core.BeltException;
import belt.core.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Runs an {@link ExitContainer} for `belt doctor`. A trial does not depend on its caller, who may give up at any time. Only one runs at a
/// time, so a hung engine collects no further requests. The monitor of this object guards `trial` and `runs`.
public final class ContainerTrial implements AutoCloseable {
    /// Without a network, which doctor tests separately, and without the default log driver, which may send to an outside service.
    private static final Map<String, Object> ISOLATED =
            Map.of(
                    "NetworkMode",
                    "none",
                    "LogConfig",
                    Map.of("Type", "none"),
                    "CapDrop",
                    List.of("ALL"));

    private static final Duration RETRY = Duration.ofSeconds(20);

    public enum State {
        PASSED,
        FAILED,
        PENDING,
        /// There is no engine, or no program for the CPU.
        SKIPPED
    }

    /// @param detail the step that failed with its error, or the step that is pending
    public record Result(State state, String detail) {
        public static final Result SKIPPED = new Result(State.SKIPPED, "");
    }

    private final EngineChecks checks;
    private final ExitContainer container;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    /// Keeps the removal of leftovers away from a running trial.
    private final ReentrantLock using = new ReentrantLock();

    private final AtomicBoolean tidying = new AtomicBoolean();
    private final Set<Integer> runs = new HashSet<>();
    private @Nullable Future<Result> trial;
    private volatile String step = "";

    ContainerTrial(EngineChecks checks, EngineApi api) {
        this.checks = checks;
        this.container = new ExitContainer(api, "belt-doctor-trial", ISOLATED);
    }

    /// @param run a caller that repeats this number waits for the same trial again
    public Result await(int run, Duration timeout) throws InterruptedException {
        try {
            return join(run).get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException _) {
            return new Result(State.PENDING, step);
        } catch (ExecutionException e) {
            return new Result(State.FAILED, step + " failed: " + e.getCause());
        }
    }

    private synchronized Future<Result> join(int run) {
        if (trial == null || (trial.isDone() && !runs.contains(run))) {
            runs.clear();
            step = "looking for an earlier trial";
            trial = threads.submit(this::attempt);
        }
        runs.add(run);
        return trial;
    }

    private Result attempt() throws IOException, InterruptedException {
        using.lockInterruptibly();
        try {
            container.remove();
            step = "importing the image";
            if (!container.importImage()) {
                return Result.SKIPPED;
            }
            step = "creating the container";
            container.create();
            step = "starting the container";
            // A failure raises a doubt, but a success does not prove that tasks with a network
            // start.
            var _ = checks.launch("of belt doctor", false, container::start);
            step = "waiting for the container to exit";
            int code = container.awaitExitCode();
            step = "removing the container";
            container.remove();
            return code == 0
                    ? new Result(State.PASSED, "")
                    : new Result(State.FAILED, "the container exited with code " + code);
        } catch (BeltException e) {
            removeLeftovers();
            return new Result(State.FAILED, step + " failed: " + e.getMessage());
        } finally {
            using.unlock();
        }
    }

    /// Removes what a failed trial or a killed beltd has left, as soon as the engine can. Does not block.
    public void removeLeftovers() {
        if (tidying.compareAndSet(false, true)) {
            threads.execute(() -> {
                try {
                    while (!tryRemove()) {
                        Deadline.in(RETRY).pause(RETRY);
                    }
                } catch (InterruptedException _) {
                    Thread.currentThread().interrupt();
                }
            });
        }
    }

    private boolean tryRemove() throws InterruptedException {
        using.lockInterruptibly();
        try {
            container.remove();
            tidying.set(false);
            return true;
        } catch (BeltException _) {
            return false;
        } finally {
            using.unlock();
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
