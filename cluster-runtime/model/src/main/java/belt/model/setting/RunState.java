package belt.model.setting;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The operator's requests to stop and restart a service. They are not part of the task template, so they replace no container.
///
/// @param stopped whether the service must have no running tasks
/// @param restarts a task that was created with a lower number is restarted
/// @param starts the same, but only for a task that had already ended
/// @param stopTimeout replaces the grace period for the latest request, in whole seconds; null to keep it
public record RunState(
        boolean stopped, long restarts, long starts, @Nullable Duration stopTimeout) {
    public static final RunState INITIAL = new RunState(false, 0, 0, null);

    /// The feature of a manager that carries out these requests.
    public static final String FEATURE = "container.run-state";

    private static final String STOPPED = "belt.run.stopped";
    private static final String RESTARTS = "belt.run.restarts";
    private static final String STARTS = "belt.run.starts";
    private static final String STOP_TIMEOUT = "belt.run.stop-timeout";

    /// Malformed labels count as absent.
    public static RunState of(Map<String, String> labels) {
        long seconds = number(labels.get(STOP_TIMEOUT));
        return new RunState(
                "true".equals(labels.get(STOPPED)),
                Math.max(0, number(labels.get(RESTARTS))),
                Math.max(0, number(labels.get(STARTS))),
                seconds < 0 ? null : Duration.ofSeconds(seconds));
    }

    private static long number(@Nullable String text) {
        return text != null && text.matches("[0-9]{1,12}") ? Long.parseLong(text) : -1;
    }

    /// Returns the labels with this state in place of theirs.
    public Map<String, String> applyTo(Map<String, String> labels) {
        var changed = new HashMap<>(labels);
        changed.compute(STOPPED, (_, _) -> stopped ? "true" : null);
        changed.compute(RESTARTS, (_, _) -> restarts == 0 ? null : Long.toString(restarts));
        changed.compute(STARTS, (_, _) -> starts == 0 ? null : Long.toString(starts));
        changed.compute(
                STOP_TIMEOUT,
                (_, _) -> stopTimeout == null ? null : Long.toString(stopTimeout.toSeconds()));
        return changed;
    }

    public RunState stop(@Nullable Duration timeout) {
        return new RunState(true, restarts, starts, timeout);
    }

    /// Also starts a service that is stopped or has exited.
    public RunState restart(@Nullable Duration timeout) {
        return new RunState(false, restarts + 1, starts, timeout);
    }

    /// Starts the tasks that are stopped or have exited, and leaves the others running.
    public RunState start() {
        return stopped ? restart(null) : new RunState(false, restarts, starts + 1, stopTimeout);
    }

    /// Whether a start or a restart has been requested since.
    public boolean isStartOf(RunState earlier) {
        return starts > earlier.starts || isRestartOf(earlier);
    }

    public boolean isRestartOf(RunState earlier) {
        return restarts > earlier.restarts;
    }

    /// This state as the successor of a service's current one. Clients that do not know the labels remove them, and tasks would ignore later
    /// requests if the counters decreased.
    public RunState after(RunState current) {
        long minimum = current.restarts + (current.stopped && !stopped ? 1 : 0);
        return new RunState(
                stopped,
                Math.max(restarts, minimum),
                Math.max(starts, current.starts),
                stopTimeout);
    }
}
