package belt.engine;

import belt.core.BeltException;
import belt.core.json.JsonObject;
import belt.model.NodeCondition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// Whether an engine works. A real request that fails only raises a doubt, because a task's own image, command or mount can be the
/// cause. A probe that depends on nothing of a user then settles the doubt. Probes have no time limit; the other methods do not block.
public final class EngineChecks {
    @FunctionalInterface
    interface Request {
        JsonObject send() throws InterruptedException;
    }

    private final EngineApi api;
    private final ExitContainer trial;
    private final StartProgress progress = new StartProgress(System::nanoTime);
    private final AtomicBoolean startDoubted = new AtomicBoolean();
    private final AtomicLong started = new AtomicLong();
    private volatile boolean answerMissing;
    private volatile String runtime = "";
    private volatile @Nullable Path dataRoot;

    EngineChecks(EngineApi api) {
        this.api = api;
        this.trial = new ExitContainer(api, NodeCondition.START_TRIAL, Map.of());
    }

    /// Sends the request that creates or starts a container.
    JsonObject launch(String container, boolean starts, Request request)
            throws InterruptedException {
        progress.launching(container);
        try {
            JsonObject reply = request.send();
            if (starts) {
                started.incrementAndGet();
            }
            return reply;
        } catch (BeltException.OperationFailed | BeltException.InvalidInput e) {
            startDoubted.set(true);
            throw e;
        } finally {
            progress.launched();
        }
    }

    StartProgress progress() {
        return progress;
    }

    /// Notes that a task waits for its image.
    ///
    /// @return what ends the wait
    public Runnable awaitingImage() {
        return progress.awaitingImage();
    }

    /// Why a task's start hangs; empty if none does. Ends the pulls that have been stuck for minutes.
    public String checkStarts() {
        progress.abandonStalledPulls();
        return progress.findStuck().orElse("");
    }

    void missedAnswer() {
        answerMissing = true;
    }

    /// Unlike a ping, this makes the engine call containerd and run its runtime.
    JsonObject readInfo() throws InterruptedException {
        answerMissing = true;
        JsonObject info = api.get("/info");
        answerMissing = false;
        // The engine answers without a program that it cannot run, and leaves out its version.
        String versions = info.text("ContainerdCommit", "ID") + " " + info.text("RuncCommit", "ID");
        if (!versions.equals(runtime) && (!runtime.isEmpty() || versions.contains("N/A"))) {
            startDoubted.set(true);
        }
        runtime = versions;
        String root = info.text("DockerRootDir");
        dataRoot = root.isEmpty() ? null : Path.of(root);
        return info;
    }

    /// Empty until the engine has described itself.
    public Optional<Path> findDataRoot() {
        return Optional.ofNullable(dataRoot);
    }

    /// How many containers have been started.
    public long started() {
        return started.get();
    }

    /// Whether there is a reason to {@link #ask}.
    public boolean isAnswerDoubted() {
        return answerMissing || progress.isLaunchSlow();
    }

    /// Whether there has been a reason to {@link #tryStart} since the last call.
    public boolean takeStartDoubt() {
        return startDoubted.getAndSet(false) || progress.isLaunchSlow();
    }

    /// @throws BeltException unless the engine describes itself
    public void ask() throws InterruptedException {
        var _ = readInfo();
    }

    /// Runs a trial container with the engine's default network and log driver, as a task may use them.
    ///
    /// @throws BeltException.OperationFailed if it does not start
    public void tryStart() throws IOException, InterruptedException {
        try {
            trial.remove();
            if (!trial.importImage()) {
                return;
            }
            trial.create();
            try {
                var _ = trial.start();
                int _ = trial.awaitExitCode(); // a removal that races with the exit can fail
            } finally {
                trial.remove();
            }
        } catch (BeltException.InvalidInput
                | BeltException.Conflict
                | BeltException.NotFound
                | BeltException.Unreachable _) {
            // No verdict: a plugin has refused the trial, it was removed from outside, or the
            // engine is gone, which `ask` finds.
        }
    }
}
