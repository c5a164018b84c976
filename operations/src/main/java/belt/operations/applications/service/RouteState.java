package belt.operations.applications.service;

import belt.model.route.Route;

/// How far the cluster is with one route.
///
/// @param service the name of the service that has it
/// @param problem a sentence; empty if nothing is wrong
/// @param next the command that tells more or helps; empty if none does
public record RouteState(String service, Route route, Stage stage, String problem, String next) {
    public enum Stage {
        /// Requests are served. A renewal may fail all the same.
        SERVED,
        /// The proxy is ready, but no node could test the service.
        UNTESTED,
        /// The proxy is ready, but the service does not respond to it.
        NO_RESPONSE,
        /// The cluster is at work, and nothing has failed.
        COMING,
        FAILING
    }
}
