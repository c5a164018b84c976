package belt.operations.applications.service;

import belt.model.deploy.Expectation;
import belt.operations.workspace.plan.Phrase;

/// A service that has to be so far before another one is deployed.
///
/// @param service its name in the cluster
/// @param required false if the deployment continues when it fails
public record Dependency(String service, Condition condition, boolean required) {
    /// Those of a compose file, the weakest first.
    public enum Condition {
        SERVICE_STARTED,
        /// Compose's meaning of `service_started`: every task can be reached by its name, or has exited.
        SERVICE_UP,
        SERVICE_HEALTHY,
        SERVICE_COMPLETED_SUCCESSFULLY
    }

    /// The detail of the step that waits for it.
    public Phrase planned() {
        return switch (condition) {
            case SERVICE_STARTED -> Phrase.of("wait.started", "until {0} has started", service);
            case SERVICE_UP -> Phrase.of("wait.up", "until {0} is up", service);
            case SERVICE_HEALTHY -> Phrase.of("wait.healthy", "until {0} is healthy", service);
            case SERVICE_COMPLETED_SUCCESSFULLY ->
                    Phrase.of("wait.completed", "until {0} has completed", service);
        };
    }

    public Expectation expectation(boolean changed) {
        Expectation.Goal goal =
                switch (condition) {
                    case SERVICE_STARTED -> Expectation.Goal.STARTED;
                    case SERVICE_UP -> Expectation.Goal.UP;
                    case SERVICE_HEALTHY -> Expectation.Goal.HEALTHY;
                    case SERVICE_COMPLETED_SUCCESSFULLY -> Expectation.Goal.COMPLETED;
                };
        return new Expectation(service, goal, changed);
    }
}
