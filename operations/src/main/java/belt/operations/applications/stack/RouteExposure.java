package belt.operations.applications.stack;

import belt.model.ServiceSpec;
import belt.model.route.Protection;
import belt.model.route.Route;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the addresses whose `basic_auth` or `allow` protection a change of routes weakens.
public final class RouteExposure {
    private RouteExposure() {}

    /// The hosts and paths that the restored services may serve to more clients. Empty unless a current route is protected.
    public static List<String> opened(Stream<ServiceSpec> current, Stream<ServiceSpec> restored) {
        return opened(routes(current), routes(restored));
    }

    static List<String> opened(List<Route> current, List<Route> restored) {
        if (current.stream().noneMatch(Route::isProtected)) {
            return List.of();
        }
        return Stream.concat(current.stream(), restored.stream())
                .filter(place ->
                        findServing(restored, place)
                                .filter(after -> admitsMore(after, findServing(current, place)))
                                .isPresent())
                .map(Route::place)
                .distinct()
                .sorted()
                .toList();
    }

    private static List<Route> routes(Stream<ServiceSpec> services) {
        return services.flatMap(spec -> spec.settings().routing().find().stream())
                .flatMap(routing -> routing.routes().stream())
                .toList();
    }

    /// The route that forwards requests for the host and path of `place` to a service.
    private static Optional<Route> findServing(List<Route> routes, Route place) {
        return routes.stream()
                .filter(route -> route.matchesHost(place.host()))
                .filter(route ->
                        route.path().equals("/")
                                || (place.path() + "/").startsWith(route.path() + "/"))
                .max(
                        Comparator.comparing((Route route) -> !route.isWildcard())
                                .thenComparingInt(route -> route.path().length()))
                .filter(route -> route.redirect().isEmpty());
    }

    /// An address that is not served yet counts if it is public, because it may lead to the application behind a protected one.
    private static boolean admitsMore(Route after, Optional<Route> before) {
        if (before.isEmpty()) {
            return !after.isProtected();
        }
        Protection was = before.get().protection();
        Protection becomes = after.protection();
        return (!was.basicAuth().isEmpty() && becomes.basicAuth().isEmpty())
                || (!was.allow().isEmpty()
                        && (becomes.allow().isEmpty()
                                || !was.allow().containsAll(becomes.allow())));
    }
}
