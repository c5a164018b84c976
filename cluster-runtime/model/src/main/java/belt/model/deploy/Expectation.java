package belt.model.deploy;

import java.util.Collection;
import java.util.List;

/// A state that a service is to reach.
///
/// @param service a name or ID
/// @param changed whether the service was changed just now. If not, tasks that have run for long enough are not monitored again
public record Expectation(String service, Goal goal, boolean changed) {
    public enum Goal {
        /// The container of one task exists.
        STARTED("has started"),
        /// Every task can be reached by its name, or has exited.
        UP("is up"),
        HEALTHY("is healthy"),
        COMPLETED("has completed"),
        /// The current run of a job has completed, also if the job has a schedule.
        RUN_COMPLETED("has completed"),
        /// Like {@link #UP}, but a service in a crash loop has to converge.
        UP_WITHOUT_LOOP("is up"),
        /// All tasks have run for the monitor time.
        CONVERGED("has converged"),
        /// The same, but a service that needs a node that is down causes only a warning, unless that node blocks its update.
        CONVERGED_ON_LIVE_NODES("has converged"),
        /// The same for tasks that start again without a change of their spec. An update that had already paused causes only a warning.
        RESTARTED("has converged");

        private final String words;

        Goal(String words) {
            this.words = words;
        }

        public String words() {
            return words;
        }

        public boolean isMonitored() {
            return this == CONVERGED || this == CONVERGED_ON_LIVE_NODES || this == RESTARTED;
        }
    }

    public static List<Expectation> of(Collection<String> services, Goal goal, boolean changed) {
        return services.stream().map(each -> new Expectation(each, goal, changed)).toList();
    }

    /// Containers have to start. A crash loop is an error only if nothing was changed, because a change may still fix it.
    public static List<Expectation> up(Collection<String> services, Collection<String> changed) {
        Goal goal = changed.isEmpty() ? Goal.UP_WITHOUT_LOOP : Goal.UP;
        return services.stream()
                .map(each -> new Expectation(each, goal, changed.contains(each)))
                .toList();
    }

    /// `shop_db is healthy`.
    public String text() {
        return service + " " + goal.words();
    }
}
