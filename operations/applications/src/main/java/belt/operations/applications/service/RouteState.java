package belt.operations.applications.service;

import belt.model.route.Route;

/// How far the cluster is with one route.
///
/// @param service the name of the service that has it
/// @param problem a sentence; empty if nothing is wrong
/// @param next the command that tells more or helps; empty if none does
public record RouteState(String service, Route route, Stage stage, String problem, String next) {
    /// Whether belt knows that visitors get an error.
    ///
    /// @param anyCause whether a missing certificate or DNS record counts. The operator often can provide those only after a deployment.
    public boolean isDown(boolean anyCause) {
        return switch (stage) {
            case SERVED, UNTESTED, STOPPED -> false;
            case NO_RESPONSE, COMING, FAILING -> true;
            case NAME_COMING, NAME_FAILING -> anyCause;
        };
    }

    public enum Stage {
        /// Requests are served. A renewal may fail all the same.
        SERVED,
        /// The proxy is ready, but no node could test the service.
        UNTESTED,
        /// The proxy is ready, but the service does not respond to it.
        NO_RESPONSE,
        /// The cluster is at work, and nothing has failed.
        COMING,
        FAILING,
        /// Like `COMING`, but only the certificate or the DNS records are missing.
        NAME_COMING,
        /// Like `FAILING`, but only the certificate or the DNS records are missing.
        NAME_FAILING,
        /// The service is meant to have no task.
        STOPPED
    }
}
