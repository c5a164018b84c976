package belt.operations.applications.stack;

import belt.model.ServiceSpec;
import belt.model.route.Protection;
import belt.model.route.Route;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Finds the addresses whose `basic_auth` or `allow` protection a change of routes weakens.
public final class RouteExposure {
    private record Place(String host, String path) {}

    private RouteExposure() {}

    /// The hosts and paths that the restored services may serve to more clients. Empty unless a current route is protected.
    public static List<String> opened(List<ServiceSpec> current, List<ServiceSpec> restored) {
        var opened = new TreeSet<>(weakened(routes(current.stream()), routes(restored.stream())));
        // A protected service can also reappear under an address that another service now serves
        // publicly.
        for (ServiceSpec service : restored) {
            opened.addAll(
                    weakened(
                            routes(
                                    current.stream()
                                            .filter(each -> each.name().equals(service.name()))),
                            routes(Stream.of(service))));
        }
        return List.copyOf(opened);
    }

    static List<String> weakened(List<Route> current, List<Route> restored) {
        List<Route> guarded = current.stream().filter(Route::isProtected).toList();
        if (guarded.isEmpty()) {
            return List.of();
        }
        var places = new HashSet<Place>();
        current.forEach(route -> places.add(new Place(route.host(), route.path())));
        for (Route route : restored) {
            places.add(new Place(route.host(), route.path()));
            // An exact host takes the protected paths of a wildcard.
            guarded.stream()
                    .filter(each -> each.matchesHost(route.host()))
                    .forEach(each -> places.add(new Place(route.host(), each.path())));
        }
        return places.stream()
                .filter(place ->
                        findServing(restored, place)
                                .filter(after -> admitsMore(after, findServing(current, place)))
                                .isPresent())
                .map(place -> place.host() + place.path())
                .sorted()
                .toList();
    }

    private static List<Route> routes(Stream<ServiceSpec> services) {
        return services.flatMap(spec -> spec.settings().routing().find().stream())
                .flatMap(routing -> routing.routes().stream())
                .toList();
    }

    /// The route that forwards requests for this host and path to a service.
    private static Optional<Route> findServing(List<Route> routes, Place place) {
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
