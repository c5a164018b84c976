package belt.operations.applications.service;

import belt.operations.workspace.plan.Phrase;

/// A service that has to be so far before another one is deployed.
///
/// @param service its name in the cluster
/// @param required false if the deployment continues when it fails
public record Dependency(String service, Condition condition, boolean required) {
    /// Those of a compose file, the weakest first.
    public enum Condition {
        SERVICE_STARTED("has started"),
        /// Compose's meaning of `service_started`: every task can be reached by its name, or has exited.
        SERVICE_UP("is up"),
        SERVICE_HEALTHY("is healthy"),
        SERVICE_COMPLETED_SUCCESSFULLY("has completed");

        private final String words;

        Condition(String words) {
            this.words = words;
        }

        public String words() {
            return words;
        }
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

    /// `shop_db is healthy`.
    public String text() {
        return service + " " + condition.words();
    }
}
