package belt.operations.applications.service;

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

    /// `shop_db is healthy`.
    public String text() {
        return service + " " + condition.words();
    }
}
